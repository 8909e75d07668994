import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, describe, expect, it, vi } from "vitest";
import { withoutHanging } from "@/agent/disks/without-hanging";

afterEach(() => vi.restoreAllMocks());

/** A reader whose readings end when the test says so, under a clock that the test moves. */
function slowReader(lateMs?: number) {
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  const endings: ((value: string) => void)[] = [];
  const report = withoutHanging(() => new Promise<string>((end) => endings.push(end)), { waitMs: 5, lateMs });
  const endAt = async (ms: number, value: string) => {
    clock.mockReturnValue(ms);
    endings.at(-1)?.(value);
    await nextTurn();
  };
  return { report, endAt, endings, clock };
}

describe("a reader of the server's report", () => {
  it("gives nothing while it hangs, and is not started again", async () => {
    const { report, endings } = slowReader();
    expect([await report(), await report()]).toEqual([undefined, undefined]);
    expect(endings).toHaveLength(1);
  });

  it("drops a late result by default", async () => {
    const { report, endAt } = slowReader();
    await report();
    await endAt(6000, "late");
    expect(await report()).toBeUndefined();
  });

  it("that is always slow can give its late result, until that is too old", async () => {
    const { report, endAt, clock } = slowReader(30_000);
    await report();
    await endAt(6000, "late");
    expect(await report()).toBe("late");
    clock.mockReturnValue(30_000);
    expect(await report()).toBeUndefined();
  });

  it("that was quick and now hangs gives nothing at once (L3)", async () => {
    const { report, endAt } = slowReader(30_000);
    const first = report();
    await endAt(1, "quick");
    expect([await first, await report()]).toEqual(["quick", undefined]);
  });
});
