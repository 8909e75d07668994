import type { FeatureCases } from "@/e2e/feature-cases";
import { typed } from "@/e2e/tried-dialog";
import { excuses } from "@/lab/torture/month/played";
import { badCluster, nobody, orNull, under, unknownName } from "@/protocol/testing/bad-fields";
import {
  type Bad,
  MISSING,
  notAddresses,
  notChoices,
  notIds,
  notLists,
  notNodes,
  notNull,
  notTexts,
  notUuidTexts,
  notWholeNumbers,
  refusedAt,
} from "@/protocol/testing/bad-values";

/** A drill of the tried cluster; the fields of the other failures are tried by themselves. */
export const triedDrill = {
  failure: { kind: "partition", node: "alpha", seconds: 5 },
  probes: [{ group: "Web", address: "192.0.2.80", port: 80 }],
  promisedMs: 1000,
};
const drillFields: Bad = {
  "failure.kind": [...notChoices, MISSING, refusedAt("failure.resource", "service-killed")],
  "failure.node": [...notNodes, MISSING],
  "failure.seconds": [...notWholeNumbers(5, 300), MISSING],
  // Of other failures, so not known to this one.
  "failure.group": ["Web"],
  "failure.resource": ["Server"],
  "failure.network": ["Private"],
  probes: [...notLists, MISSING, []],
  "probes.*.group": [...notIds, MISSING, unknownName, refusedAt("probes.0.address", "Base")],
  "probes.*.address": [...notAddresses, MISSING, "192.0.2.81"],
  "probes.*.port": [...notWholeNumbers(1, 65_535), MISSING],
  promisedMs: [...notWholeNumbers(10, 600_000), MISSING],
};

export const drillCases = {
  requests: (clusterId) => ({
    "drill.run": {
      good: { clusterId, plan: triedDrill, confirmName: "alpha", scheduledAt: null },
      bad: {
        ...badCluster,
        ...under("plan", drillFields),
        "plan.failure.node": [...notNodes, MISSING, refusedAt("confirmName", "beta")],
        confirmName: ["", "beta", "alpha ", MISSING, ...notNull(notTexts)],
        scheduledAt: orNull(notWholeNumbers(0, 1e16)),
      },
    },
  }),
  dialogs: {
    "start drill": {
      kind: "start-drill",
      at: "nodes/alpha",
      verb: "Start Drill",
      commit: "Start Drill",
      fields: 3,
      fill: typed("alpha"),
    },
  },
  dialogsElsewhere: {
    "schedule-drill": "features/drills/scheduled-drills.e2e.ts › a drill that is scheduled runs by itself",
  },
  secondMonth: { "drill.run": excuses.notYet },
  badInAddress: {
    "params.drill": [...notUuidTexts, nobody],
    "params.schedule": [...notUuidTexts, nobody],
  },
  goodInAddress: {
    "params.drill": nobody,
    "params.schedule": nobody,
  },
  excusedEndpoints: {
    "they read neither a definition nor a stored secret": ["removeDrillSchedule", "getDrill"],
    "they return names, times and settings that the caller has sent": ["checkDrill", "scheduleDrill"],
  },
} satisfies FeatureCases;
