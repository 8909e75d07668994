import { expect, it } from "vitest";
import { playMonth } from "@/lab/torture/month/play-month";

it("a few commands and faults in random order lose no file of a synchronised folder", async () => {
  const result = await playMonth({
    kind: "folder",
    seed: 1,
    steps: 5,
    only: ["move", "crash", "evict", "add-node", "go-back"],
    say: console.log,
  });
  expect(result).toMatchObject({ violations: [], played: 5 });
  expect(result.proofs).toBeGreaterThan(0);
  expect(result.acknowledged).toBeGreaterThan(50);
}, 900_000);

it("without the guard, evicting the only current copy loses writes, and the test sees it (L1)", async () => {
  // This seed drains the standby, and then evicts the primary.
  const only = ["drain", "evict"];
  const { lost } = await playMonth({
    kind: "postgresql",
    seed: 25,
    steps: 2,
    only,
    withoutGuard: true,
    say: console.log,
  });
  expect(lost).toBeGreaterThan(0);
}, 900_000);
