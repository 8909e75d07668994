import type { PlannedFailure } from "@/features/notifications/protocol";
import type { Alert, Telling } from "@/features/notifications/server/alert";

/** What is to be told of a drill; null: nothing. */
export function failedDrill(drill: PlannedFailure, clusterId: string, now: number): Telling | null {
  const { id, endedAt: at, complaint } = drill;
  if (!complaint || at === null) return null;
  const alert: Alert = {
    id,
    clusterId,
    kind: "drill-failed",
    level: "at-risk",
    topic: `drill ${id}`,
    begin: at,
    last: at,
    refusedAt: now,
    endedAt: now,
    phrases: [complaint],
    causes: [],
    items: [],
    groups: [],
    risks: [],
    incidents: [],
    count: 1,
    flapping: false,
  };
  return { alert, part: "begin", at, remaining: [], standby: [] };
}
