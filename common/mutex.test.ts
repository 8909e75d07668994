import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { Mutex } from "@/common/mutex";

it("runs work one at a time and in order, and is idle after the last", async () => {
  const mutex = new Mutex();
  const seen: string[] = [];
  for (const name of ["a", "b"])
    void mutex.run(async () => {
      seen.push(`${name} starts`);
      await nextTurn();
      seen.push(`${name} ends`);
    });
  await mutex.idle();
  expect(seen).toEqual(["a starts", "a ends", "b starts", "b ends"]);
});

it("gives a failure only to its caller, and runs the next work", async () => {
  const mutex = new Mutex();
  const failed = mutex.run(() => Promise.reject(new Error("broken")));
  const idle = mutex.idle();
  const next = mutex.run(async () => "done");
  await expect(failed).rejects.toThrow("broken");
  await expect(idle).resolves.toBeUndefined();
  expect(await next).toBe("done");
});
