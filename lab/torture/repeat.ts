import { setTimeout as pause } from "node:timers/promises";

/** Ends a repetition, waits for its last turn, and throws what that turn threw. */
export type End = () => Promise<void>;

/** Does `work` at once, and again after each pause. */
export function repeat(pauseMs: number, work: () => unknown): End {
  let isEnding = false;
  const ended = (async () => {
    for (; !isEnding; await pause(pauseMs)) await work();
  })();
  ended.catch(() => {}); // thrown by the returned function
  return () => {
    isEnding = true;
    return ended;
  };
}
