import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { poll, retry } from "@/common/poll";
import { DAY_MS } from "@/common/time-units";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Time for four looks: at 0, 100, 200 and 300 ms. */
const timing = { withinMs: 250, everyMs: 100 };

async function ended<T>(waiting: Promise<T>): Promise<T> {
  const [result] = await Promise.all([waiting, vi.advanceTimersByTimeAsync(10_000)]);
  return result;
}

it("returns what the last look finds, also null", async () => {
  let looks = 0;
  expect(await ended(poll(() => ++looks === 4 && null, timing))).toBeNull();
});

it.each([DAY_MS, -DAY_MS])("keeps its deadline when the wall clock jumps by %i ms", async (jump) => {
  const look = vi.fn(() => {
    vi.setSystemTime(Date.now() + jump);
    return false;
  });
  expect(await ended(poll(look, timing))).toBe(false);
  expect(look).toHaveBeenCalledTimes(4);
});

it("starts the time again while it is extended", async () => {
  const look = vi.fn(() => false);
  await ended(poll(look, { ...timing, isExtended: () => look.mock.calls.length <= 10 }));
  expect(look).toHaveBeenCalledTimes(13);
});

it("retries until the work succeeds, also with the result false", async () => {
  const work = vi.fn(async () => false).mockRejectedValueOnce(new Error("busy"));
  expect(await ended(retry(work, timing))).toBe(false);
  expect(work).toHaveBeenCalledTimes(2);
});

it("throws the last error after the deadline", async () => {
  let attempts = 0;
  const work = () => Promise.reject(new Error(`attempt ${++attempts}`));
  await expect(ended(retry(work, timing))).rejects.toThrow("attempt 4");
});

it("does not retry an error that is not transient", async () => {
  const work = vi.fn(() => Promise.reject(new Error("refused")));
  await expect(retry(work, timing, () => false)).rejects.toThrow("refused");
  expect(work).toHaveBeenCalledTimes(1);
});
