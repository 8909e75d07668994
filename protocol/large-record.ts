/**
 * `Object.fromEntries` for hundreds of members. V8 gives that a new hidden class for each of the first thousand, which costs
 * megabytes of long-lived garbage per call. An object that begins without a prototype is a hash table from the start.
 */
export function largeRecord<T>(entries: Iterable<readonly [string, T]>): Record<string, T> {
  const record: Record<string, T> = Object.create(null);
  for (const [key, value] of entries) record[key] = value;
  return Object.setPrototypeOf(record, Object.prototype);
}
