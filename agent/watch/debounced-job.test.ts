import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { DebouncedJob } from "@/agent/watch/debounced-job";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A job whose runs take 100 ms, and when each run began, ms. */
function slowJob(delayMs?: number | ((lastRunMs: number) => number)) {
  const started = performance.now();
  const began: number[] = [];
  const run = async () => {
    began.push(Math.round(performance.now() - started));
    await new Promise((resolve) => setTimeout(resolve, 100));
  };
  return { began, job: new DebouncedJob(run, vi.fn(), delayMs) };
}

test("a burst of triggers after a quiet period causes one run, almost at once", async () => {
  const { began, job } = slowJob();
  for (let trigger = 0; trigger < 5; trigger++) {
    job.trigger();
    await vi.advanceTimersByTimeAsync(1);
  }
  await vi.advanceTimersByTimeAsync(1000);
  expect(began).toHaveLength(1);
  expect(began[0]).toBeLessThanOrEqual(11);
});

test("triggers during a run cause one more run, after the first has ended and the delay has passed", async () => {
  const { began, job } = slowJob(50);
  job.trigger();
  await vi.advanceTimersByTimeAsync(60);
  job.trigger();
  job.trigger();
  await vi.advanceTimersByTimeAsync(1000);
  expect(began).toHaveLength(2);
  expect((began[1] ?? 0) - (began[0] ?? 0)).toBeGreaterThanOrEqual(150);
});

test("the delay can depend on the duration of the last run", async () => {
  const { began, job } = slowJob((lastRunMs) => 3 * lastRunMs);
  job.trigger();
  await vi.advanceTimersByTimeAsync(60);
  job.trigger();
  await vi.advanceTimersByTimeAsync(1000);
  expect((began[1] ?? 0) - (began[0] ?? 0)).toBe(400);
});

test("a trigger after the pause that follows a run is not delayed further", async () => {
  const { began, job } = slowJob(50);
  job.trigger();
  await vi.advanceTimersByTimeAsync(200);
  job.trigger();
  await vi.advanceTimersByTimeAsync(11);
  expect(began).toHaveLength(2);
});

test("a delay shorter than the default also applies after a quiet period", async () => {
  const { began, job } = slowJob(0);
  job.trigger();
  await vi.advanceTimersByTimeAsync(2);
  expect(began).toHaveLength(1);
});

test("a failed run is reported and the next trigger runs the job again; a stopped job does not run", async () => {
  const [run, failed] = [vi.fn().mockRejectedValue(new Error("no answer")), vi.fn()];
  const job = new DebouncedJob(run, failed, 0);
  async function countsAfterTrigger() {
    job.trigger();
    await vi.advanceTimersByTimeAsync(20);
    return [run.mock.calls.length, failed.mock.calls.length];
  }
  expect(await countsAfterTrigger()).toEqual([1, 1]);
  expect(await countsAfterTrigger()).toEqual([2, 2]);
  job.stop();
  expect(await countsAfterTrigger()).toEqual([2, 2]);
});
