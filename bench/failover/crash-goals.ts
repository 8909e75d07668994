import type { Figures } from "@/bench/failover/figures";
import { stock } from "@/bench/failover/hand-made-cluster";
import { keepalivedName } from "@/bench/failover/keepalived-pair";
import type { OurKind } from "@/bench/failover/our-cluster";
import type { Goal } from "@/bench/goals";

const goals: [kind: OurKind, baseline: string, atMost: number][] = [
  ["ours, defaults", stock.name, 0.25],
  ["ours, no data, slow fencing, LAN-fast", keepalivedName(1), 0.6],
  ["ours, three nodes, LAN-fast", stock.name, 0.2],
];

/** The goals whose contestant and baseline both took part. */
export const crashGoals = (crashes: readonly (Figures & { contestant: string })[]): Goal[] =>
  goals.flatMap(([kind, name, atMost]) => {
    const [ours, base] = [kind, name].map((each) => crashes.find(({ contestant }) => contestant === each));
    if (!ours || !base) return [];
    const baseline = { name, measured: base.p95Ms };
    return {
      what: `crash, p95: ${kind}`,
      rounds: ours.n,
      measured: ours.p95Ms,
      unit: "ms",
      baseline,
      limit: { atMost },
    };
  });
