/** Prints when a part of a long run begins. */
export async function step<T>(title: string, work: () => Promise<T>): Promise<T> {
  console.log(`${Math.round(process.uptime())} s: ${title}`);
  return work();
}
