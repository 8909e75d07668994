import { Mutex } from "@/common/mutex";

/**
 * Serialises work per key, so that no older result replaces a newer one. All calls during a run share the next run, which
 * starts after them and therefore sees their changes.
 */
export function inTurn(work: (key: string) => Promise<void>): (key: string) => Promise<void> {
  const mutexes = new Map<string, Mutex>();
  const waiting = new Map<string, Promise<void>>();
  return (key) => {
    const shared = waiting.get(key);
    if (shared) return shared;
    const mutex = mutexes.get(key) ?? new Mutex();
    mutexes.set(key, mutex);
    const next = mutex.run(() => {
      waiting.delete(key);
      return work(key);
    });
    waiting.set(key, next);
    return next;
  };
}
