import { type Drill, verdictOf, worstOutage } from "@/features/drills/protocol";
import { DrillStore } from "@/features/drills/server/drill-store";
import type { ReadPlannedFailures } from "@/features/notifications/protocol";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { Database } from "@/server/database/database";

/** Drills as notifications see them. */
export function plannedFailures(database: Database): ReadPlannedFailures {
  const drills = new DrillStore(database);
  return async (clusterId) =>
    (await drills.list(clusterId)).map(({ drill }) => {
      const { id, startedAt, endedAt, state } = drill;
      return { id, startedAt, endedAt, causedFailure: state !== "refused", complaint: complaintOf(drill) };
    });
}

function complaintOf(drill: Drill): Phrase | null {
  const verdict = verdictOf(drill);
  const seconds = (ms: number) => Math.round(ms / 100) / 10;
  if (verdict === "exceeded") {
    const [outageMs, promisedMs] = [worstOutage(drill) ?? 0, drill.plan.promisedMs];
    const forPrograms = { outage: seconds(outageMs), promised: seconds(promisedMs) };
    return phrase("notification.drill-exceeded", { outageMs, promisedMs, ...forPrograms });
  }
  if (verdict === "data-lost") return phrase("notification.drill-data-lost");
  if (verdict === "not-back") {
    return {
      code: "notification.drill-not-back",
      params: {},
      fallback: "A drill failed: the cluster has not fully recovered from it.",
    };
  }
  // A person who starts a drill sees this on the screen.
  if (verdict !== "refused" && verdict !== "broken-off") return null;
  if (!drill.scheduled) return null;
  return {
    code: "notification.drill-not-run",
    params: {},
    fallback: "A scheduled drill did not finish. The drills page shows why.",
  };
}
