/** A line of `drbdsetup events2`, such as `change resource name:r0 role:Secondary`. */
export interface DrbdEvent {
  action: string;
  /** What it is about: a resource, a connection, a helper that DRBD calls. */
  about: string;
  values: Partial<Record<string, string>>;
}

export function parseDrbdEvent(line: string): DrbdEvent {
  const [action = "", about = "", ...words] = line.trim().split(/\s+/);
  const values = words.map((word) => {
    const end = word.indexOf(":");
    return [word.slice(0, end), word.slice(end + 1)];
  });
  return { action, about, values: Object.fromEntries(values) };
}
