// Long test: it makes a cluster for each kind of data set.
// Runs alone: three hosts with their own kernel time out beside another such lab.
import { expect, it } from "vitest";
import { type MonthOptions, playMonth, subjects } from "@/lab/torture/month/play-month";

const LONG_MS = 2_400_000;
const say = console.log;

it.each(Object.keys(subjects) as MonthOptions["kind"][])(
  "ordinary commands and faults lose no acknowledged write: %s",
  async (kind) => {
    const result = await playMonth({ kind, seed: 1, steps: 8, say });
    expect(result).toMatchObject({ violations: [], played: 8 });
    expect(result.proofs).toBeGreaterThan(0);
    expect(result.acknowledged).toBeGreaterThan(50);
  },
  LONG_MS,
);

it(
  "without the guard, evicting the only current copy loses writes, and the test sees it (L1)",
  async () => {
    // This seed drains the standby, and then evicts the primary.
    const only = ["drain", "evict"];
    const { lost } = await playMonth({
      kind: "postgresql",
      seed: 25,
      steps: 2,
      only,
      withoutGuard: true,
      say,
    });
    expect(lost).toBeGreaterThan(0);
  },
  LONG_MS,
);
