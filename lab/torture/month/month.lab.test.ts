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
