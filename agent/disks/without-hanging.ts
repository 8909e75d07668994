import { setTimeout as pause } from "node:timers/promises";

interface Limits {
  waitMs?: number;
  /** A result that came too late for its report serves later ones, until its reading began so long ago. */
  lateMs?: number;
}

/** For readers of the server's report. A program cannot be killed while its disk is silent, so the report neither waits nor starts another. */
export function withoutHanging<T>(
  read: () => Promise<T>,
  { waitMs = 4000, lateMs = 0 }: Limits = {},
): () => Promise<T | undefined> {
  let reading: Promise<T | undefined> | null = null;
  let last: { value: T; until: number } | null = null;

  async function readAndKeep(): Promise<T> {
    const began = performance.now();
    const value = await read();
    last = performance.now() - began >= waitMs ? { value, until: began + lateMs } : null;
    return value;
  }

  return async () => {
    reading ??= Promise.race([
      readAndKeep().finally(() => {
        reading = null;
      }),
      pause(waitMs, undefined, { ref: false }),
    ]);
    return (await reading) ?? (last && performance.now() < last.until ? last.value : undefined);
  };
}
