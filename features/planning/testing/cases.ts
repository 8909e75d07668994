import type { FeatureCases } from "@/e2e/feature-cases";
import { nobody, notGroups } from "@/protocol/testing/bad-fields";
import {
  MISSING,
  notChoices,
  notNodes,
  notNull,
  notUuidTexts,
  notWholeNumbers,
  refusedAt,
} from "@/protocol/testing/bad-values";

export const planningCases = {
  edits: {
    "set-capacity": {
      good: { node: "alpha", capacity: { memoryMib: 4096, cpuPercent: 200 } },
      bad: {
        type: [...notChoices, MISSING],
        node: [...notNodes, MISSING],
        "capacity.memoryMib": notWholeNumbers(1, 100_000_000),
        "capacity.cpuPercent": notWholeNumbers(1, 100_000_000),
      },
    },
    "set-priority": {
      good: { group: "Web", priority: 10, needs: { memoryMib: 0, cpuPercent: 0 } },
      bad: {
        type: [...notChoices, MISSING],
        group: [...notGroups, "Later"],
        priority: notWholeNumbers(0, 1_000_000),
        "needs.memoryMib": [...notWholeNumbers(0, 100_000_000), refusedAt("needs", 1)],
        "needs.cpuPercent": notWholeNumbers(0, 100_000_000),
      },
    },
    "set-standby-partner": {
      good: { group: "Web", partner: "Alone" },
      bad: {
        type: [...notChoices, MISSING],
        group: [...notGroups, "Later", "Pool"],
        partner: [...notNull(notGroups), "Later", "Pool", "Web"],
      },
    },
  },
  dialogsElsewhere: {
    "pair-applications": "features/planning/planning.e2e.ts › two applications stand by for each other",
    "set-priorities": "features/planning/planning.e2e.ts › the last node keeps the important group",
    "schedule-move": "features/planning/planning.e2e.ts › a scheduled move",
  },
  badInAddress: { "params.move": [...notUuidTexts, nobody] },
  goodInAddress: { "params.move": nobody },
  excusedEndpoints: {
    "they read neither a definition nor a stored secret": ["removeScheduledMove"],
    "they return names, times and settings that the caller has sent": ["scheduleMove"],
  },
} satisfies FeatureCases;
