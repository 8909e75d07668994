import type { FeatureCases } from "@/e2e/feature-cases";
import { badCluster } from "@/protocol/testing/bad-fields";
import { MISSING, notChoices, notWholeNumbers } from "@/protocol/testing/bad-values";

const instants = [...notWholeNumbers(0, 253_402_300_799_999), MISSING];

export const patchingCases = {
  requests: (clusterId) => ({
    "cluster.update-servers": {
      good: { clusterId, updates: "all", window: { from: 1, to: 2 } },
      bad: {
        ...badCluster,
        updates: [...notChoices, MISSING],
        "window.from": instants,
        "window.to": instants,
      },
    },
  }),
  dialogs: {
    "update servers": {
      kind: "update-servers",
      at: "",
      verb: "Update Servers",
      commit: "Update Servers",
      fields: 0,
    },
  },
  dialogsElsewhere: {
    "schedule-updates": "features/patching/patching.e2e.ts › updates that are scheduled run by themselves",
  },
  secondMonth: {
    "node.restart-server": "restart-server",
    "cluster.update-servers": "update-servers",
  },
  excusedEndpoints: {
    "they read neither a definition nor a stored secret": ["removeUpdateWindow"],
    "they return names, times and settings that the caller has sent": ["setUpdateWindow"],
    "they return what only real nodes can tell": ["checkUpdates"],
  },
} satisfies FeatureCases;
