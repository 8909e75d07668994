import type { FeatureCases } from "@/e2e/feature-cases";
import { badNewDisk } from "@/features/storage/disks/testing/cases";
import { excuses } from "@/lab/torture/month/played";
import {
  badCluster,
  badNode,
  badRequiredReason,
  notAnyNode,
  orNull,
  unknownName,
} from "@/protocol/testing/bad-fields";
import {
  MISSING,
  notBooleans,
  notIds,
  notLists,
  notNames,
  notNull,
  notTexts,
  notWholeNumbers,
} from "@/protocol/testing/bad-values";

const badPlace = (at: string) => ({
  [`${at}.kind`]: [...notTexts, MISSING, "disk"],
  [`${at}.group`]: [...notTexts, "", "-f", "a/b", ".."],
  [`${at}.folder`]: [...notTexts, "", "srv", "/", "/tmp/x", "/srv/../etc", "/srv/a b", "/srv/%n"],
});

export const replicatedDiskCases = {
  requests: (clusterId) => ({
    "replicated-disk.create": {
      good: {
        clusterId,
        name: "Data",
        network: "Private",
        mountPoint: "/srv/data",
        failoverLimit: { threshold: 10, periodHours: 6 },
        disks: [
          { node: "alpha", place: { kind: "file", folder: "/var/lib/understudy-disks" } },
          { node: "beta", device: "/dev/sdb" },
        ],
        sizeMib: 200,
      },
      bad: {
        ...badCluster,
        name: [...notNames, MISSING],
        network: [...notNames, MISSING],
        encrypt: notBooleans,
        disks: [...notLists, MISSING, []],
        "disks.*.node": [...notAnyNode, MISSING],
        ...badNewDisk,
        source: [...notNull(notAnyNode), "alpha"],
        ...badPlace("disks.*.place"),
        sizeMib: [...notWholeNumbers(64, 1024 ** 3), MISSING],
        "disks.*.device": [...notTexts, "", "sdb", "/etc/passwd", "/dev/../etc/passwd", "/dev/a b"],
        mountPoint: [
          ...notTexts,
          MISSING,
          "",
          "srv",
          "/",
          "/etc/x",
          "/var/lib/understudy-disks",
          "/srv/../etc",
        ],
      },
    },
    "replicated-disk.delete": {
      good: { clusterId, name: "Data" },
      bad: { ...badCluster, name: [...notNames, MISSING] },
    },
    "replicated-disk.configure": {
      good: {
        clusterId,
        resource: "Server",
        settings: { mode: "synchronous", copyLimitMib: 50, compareEveryDays: 30 },
      },
      bad: {
        ...badCluster,
        resource: [...notIds, MISSING, unknownName],
        "settings.mode": [...notTexts, MISSING, "C"],
        "settings.fastResync": notBooleans,
        newSecret: notBooleans,
        encrypt: notBooleans,
        "settings.copyLimitMib": [...notWholeNumbers(1, 4096), MISSING],
        "settings.compareEveryDays": orNull(notWholeNumbers(1, 365)),
      },
    },
    "replicated-disk.compare": {
      good: { clusterId, resource: "Server" },
      bad: { ...badCluster, resource: [...notIds, MISSING, unknownName] },
    },
    "replicated-disk.grow": {
      good: {
        clusterId,
        resource: "Server",
        sizeMib: 200,
        deleteSnapshots: [{ node: "alpha", name: "data-1" }],
      },
      bad: {
        ...badCluster,
        resource: [...notIds, MISSING, unknownName],
        sizeMib: notWholeNumbers(1, 1024 ** 3),
        deleteSnapshots: notLists,
        "deleteSnapshots.*.node": [...notAnyNode, MISSING],
        "deleteSnapshots.*.name": [...notTexts, MISSING, "", "-f", "a/b"],
      },
    },
    "replicated-disk.repair": {
      good: { clusterId, resource: "Server", node: "alpha", reason: "Bad block" },
      bad: { ...badCluster, ...badNode, ...badRequiredReason, resource: [...notIds, MISSING, unknownName] },
    },
    "replicated-disk.replace": {
      good: {
        clusterId,
        resource: "Server",
        node: "alpha",
        device: "",
        place: { kind: "volume", group: "vg0" },
      },
      bad: {
        ...badCluster,
        ...badNode,
        resource: [...notIds, MISSING, unknownName],
        ...badPlace("place"),
        device: [...notTexts, MISSING, "/dev/sdc", "sdb", "/dev/../etc/passwd"],
      },
    },
    "replicated-disk.free-space": {
      good: { clusterId, node: "alpha", device: "/dev/disk-files/Data-0123abcd", reason: "Not needed" },
      bad: {
        ...badCluster,
        ...badNode,
        ...badRequiredReason,
        device: [...notTexts, MISSING, "", "sdb", "/dev/../etc/passwd"],
      },
    },
    "replicated-disk.keep-data": {
      good: { clusterId, resource: "Server", node: "alpha", reason: "Newest" },
      bad: {
        ...badCluster,
        ...badNode,
        ...badRequiredReason,
        snapshot: notBooleans,
        resource: [...notIds, MISSING, unknownName],
      },
    },
  }),
  dialogsElsewhere: {
    "new-replicated-disk":
      "features/storage/replicated-disks/disk-space.uml.test.ts › the dialog names the cost of a file",
    "delete-replicated-disk":
      "features/storage/replicated-disks/new-disk.uml.test.ts › a deleted disk keeps its data on both nodes",
    "replication-settings":
      "features/storage/replicated-disks/upkeep.uml.test.ts › a scheduled comparison keeps",
    "compare-copies": "features/storage/replicated-disks/upkeep.uml.test.ts › differences are repaired",
    "repair-copies": "features/storage/replicated-disks/upkeep.uml.test.ts › differences are repaired",
    "grow-disk": "features/storage/replicated-disks/upkeep.uml.test.ts › a disk grows",
    "replace-disk": "features/storage/replicated-disks/upkeep.uml.test.ts › a failed disk is replaced",
    "choose-data":
      "features/storage/replicated-disks/replicated-disks.uml.test.ts › the data to keep is chosen on the screen",
  },
  secondMonth: {
    "replicated-disk.create": "set-up",
    "replicated-disk.compare": "compare-disk",
    "replicated-disk.replace": "advice",
    "replicated-disk.keep-data": "advice",
    "replicated-disk.delete": excuses.ownTests,
    "replicated-disk.configure": excuses.ownTests,
    "replicated-disk.repair": excuses.ownTests,
    "replicated-disk.free-space": excuses.ownTests,
    "replicated-disk.grow": excuses.ownTests,
  },
  excusedEndpoints: {
    "they return what only real nodes can tell": ["readCopies", "readDiskRoom", "findDiskSpace"],
  },
} satisfies FeatureCases;
