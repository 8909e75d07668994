import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { PacedQueue } from "@/server/load/paced-queue";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("jobs start one pause apart, and a newer job takes the place of its key", () => {
  const queue = new PacedQueue(() => 100);
  const started: string[] = [];
  for (const job of ["a1", "b1", "c1", "d1", "b2"]) queue.add(job.charAt(0), () => started.push(job));
  queue.remove("c");
  expect(started).toEqual(["a1"]);
  vi.advanceTimersByTime(100);
  expect(started).toEqual(["a1", "b2"]);
  vi.advanceTimersByTime(1000);
  expect(started).toEqual(["a1", "b2", "d1"]);
});
