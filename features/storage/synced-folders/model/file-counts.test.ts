import { expect, it } from "vitest";
import { FileCounts } from "@/features/storage/synced-folders/model/file-counts";

/** The peer follows one round later. */
function hasShrunk(files: number[], { everySeconds = 1, percent = 50 } = {}): boolean {
  const counts = new FileCounts();
  for (const [i, self] of files.entries())
    counts.note(i * everySeconds, { self, peer: files[i - 1] ?? self });
  return counts.hasShrunk("self", percent);
}

it("adds up the deletions of a minute", () => {
  expect(hasShrunk([100, 80, 60, 50])).toBe(false);
  expect(hasShrunk([100, 80, 60, 49])).toBe(true);
  expect(hasShrunk([100, 80, 60, 49], { everySeconds: 25 })).toBe(false);
});

it("ignores files that the peer never had", () => {
  expect(hasShrunk([20, 500, 19])).toBe(false);
});

it("lets a spool run empty at 100 %", () => {
  expect(hasShrunk([100, 50, 0], { percent: 100 })).toBe(false);
});
