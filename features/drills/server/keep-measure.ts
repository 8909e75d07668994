import type { DrillMeasure, DrillPlan, Ledger } from "@/features/drills/protocol";
import type { DrillParts } from "@/features/drills/server/drill-parts";
import { lateAfter, measureSamples } from "@/features/drills/server/measure-samples";
import type { Probing } from "@/features/drills/server/probing";

/** A late result of the agent makes the fault seem later than it was, so the measurement starts a little earlier. */
const EARLY_MS = 100;

/** Ends the probes, and keeps what they saw with the drill. */
export async function keepMeasure(
  id: string,
  { clusterId, plan }: { clusterId: string; plan: DrillPlan },
  parts: DrillParts,
  probing: Probing,
  known: Pick<DrillMeasure, "failedAt" | "undoneAt" | "recoveredAt" | "expected">,
  ledgers: Ledger[],
): Promise<DrillMeasure> {
  const statuses = probing.status();
  const from = (known.failedAt ?? 0) - EARLY_MS;
  const samples = await probing.end();
  const measure: DrillMeasure = {
    ...known,
    ...(ledgers.length > 0 && { ledgers }),
    probes: plan.probes.map((probe, index) => {
      const all = samples[index] ?? [];
      const lateMs = lateAfter(all.filter(({ at }) => at < from));
      return {
        ...probe,
        speaks: statuses[index]?.speaks ?? "tcp",
        lateMs,
        ...measureSamples(all, from, lateMs),
      };
    }),
  };
  await parts.drills.keep(id, measure);
  await parts.measureOutages(clusterId);
  return measure;
}
