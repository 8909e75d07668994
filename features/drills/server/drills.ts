import { inPart } from "@/compiler/field-problems";
import { knownClockHosts } from "@/features/drills/server/clock-guard";
import type { DrillParts } from "@/features/drills/server/drill-parts";
import { keepDrillSchedule } from "@/features/drills/server/drill-schedule";
import { DrillStore } from "@/features/drills/server/drill-store";
import { probeObstacles } from "@/features/drills/server/probe-obstacles";
import { startProbing } from "@/features/drills/server/probing";
import { requireDrill, requireDrillConfirmed } from "@/features/drills/server/require-drill";
import { runDrill } from "@/features/drills/server/run-drill";
import type { ReadFailoverCosts } from "@/features/failover-cost/protocol";
import type { FeatureOperationParts, FeatureParts } from "@/server/feature-parts";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { Schedules } from "@/server/schedule/withdrawn-rights";
import type { Ending } from "@/server/shut-down";

/** The operation `drill.run`. */
export function drillOperations(
  { database, hub, clusters, settings, disconnectFor }: FeatureOperationParts,
  costsOf: ReadFailoverCosts,
): Pick<OperationKinds, "drill.run"> {
  const own: Omit<DrillParts, keyof ExecutorParts> = {
    drills: new DrillStore(database),
    startProbing,
    disconnectFor,
    costsOf,
    probeObstacles: probeObstacles({ clusters, settings }),
    measureOutages: clusters.measureOutages,
    clockHostOf: knownClockHosts(hub, clusters.report),
  };
  return {
    "drill.run": {
      execute: (run, request, parts) => runDrill(run, request, { ...parts, ...own }),
      check({ plan, confirmName }, _parts, { definition }) {
        inPart("plan", () => requireDrill(definition, plan));
        requireDrillConfirmed(plan, confirmName);
      },
    },
  };
}

/** Runs scheduled drills until it is ended. */
export const startDrills = ({ database, requestFor, log }: FeatureParts): Ending[] => [
  ["drills' schedule", keepDrillSchedule(new DrillStore(database), requestFor, log)],
];

export const plannedDrills = ({ database: { prisma } }: FeatureParts): Schedules => ({
  kind: "drills",
  needs: "drill.run",
  creators: () =>
    prisma.drillSchedule.findMany({ select: { clusterId: true, by: true }, distinct: ["clusterId", "by"] }),
  drop: async (where) => (await prisma.drillSchedule.deleteMany({ where })).count,
});
