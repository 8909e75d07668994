import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { badCluster, notAnyNode } from "@/protocol/testing/bad-fields";
import {
  type Bad,
  badFailoverLimit,
  MISSING,
  notChoices,
  notNames,
  notNull,
} from "@/protocol/testing/bad-values";

/** Fields that every kind of new disk has. */
export const badNewDisk: Bad = {
  fileSystem: [...notChoices, "ntfs"],
  owner: notNull(notAnyNode),
  ...badFailoverLimit,
};

export const storageCases = {
  requests: (clusterId) => ({
    "cluster.rescan-disks": { good: { clusterId }, bad: badCluster },
    "cluster-disk.undo": {
      good: { clusterId, name: "Data" },
      bad: { ...badCluster, name: [...notNames, MISSING] },
    },
  }),
  dialogs: {
    "rescan disks": {
      kind: "rescan-disks",
      at: "",
      verb: "Rescan Disks",
      commit: "Rescan",
      fields: 0,
    },
  },
  dialogsElsewhere: {
    "new-cluster-disk":
      "features/storage/replicated-disks/disk-space.uml.test.ts › the dialog names the cost of a file",
  },
  secondMonth: {
    "cluster.rescan-disks": excuses.looks,
    "cluster-disk.undo": excuses.ownTests,
  },
} satisfies FeatureCases;
