/** A row of the table of goals in docs/benchmarks.md. */
export interface Goal {
  what: string;
  rounds: number;
  measured: number;
  unit: string;
  /** Measured in the same run. With a baseline, the limit applies to the ratio. */
  baseline?: { name: string; measured: number };
  limit: { atMost: number } | { atLeast: number };
}

const rounded = (value: number): number => Number(value.toPrecision(3));

export function printGoals(goals: readonly Goal[]): void {
  const rows = goals.map(({ what, rounds, measured, unit, baseline, limit }) => {
    const judged = baseline ? measured / baseline.measured : measured;
    return {
      what,
      rounds,
      measured: `${rounded(measured)} ${unit}`,
      ...(baseline && {
        baseline: `${baseline.name}: ${rounded(baseline.measured)} ${unit}`,
        ratio: rounded(judged),
      }),
      goal: "atMost" in limit ? `≤ ${limit.atMost}` : `≥ ${limit.atLeast}`,
      met: "atMost" in limit ? judged <= limit.atMost : judged >= limit.atLeast,
    };
  });
  if (rows.length > 0) console.table(rows);
}
