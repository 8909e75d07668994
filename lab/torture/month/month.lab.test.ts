// Long test: it plays many commands and faults in a row.
import { expect, it } from "vitest";
import { playMonth } from "@/lab/torture/month/play-month";

it.each(["folder", "postgresql", "mariadb"] as const)(
  "ordinary commands and faults lose no acknowledged write: %s",
  async (kind) => {
    const { violations, played, acknowledged } = await playMonth({
      kind,
      seed: 1,
      steps: 12,
      say: console.log,
    });
    expect(violations).toEqual([]);
    expect(played).toBe(12);
    expect(acknowledged).toBeGreaterThan(100);
  },
  1_500_000,
);
