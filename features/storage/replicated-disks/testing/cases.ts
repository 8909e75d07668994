import type { FeatureCases } from "@/e2e/feature-cases";
import { badNewDisk } from "@/features/storage/disks/testing/cases";
import { excuses } from "@/lab/torture/month/played";
import {
  aboutResource,
  badCluster,
  badNode,
  badRequiredReason,
  notAnyNode,
  orNull,
  unknownName,
} from "@/protocol/testing/bad-fields";
import {
  type Bad,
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

const aboutDisk = (clusterId: string, good: object = {}, bad: Bad = {}) =>
  aboutResource(clusterId, good, { resource: [...notIds, MISSING, unknownName], ...bad });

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
    "replicated-disk.configure": aboutDisk(
      clusterId,
      { settings: { mode: "synchronous", copyLimitMib: 50, compareEveryDays: 30 } },
      {
        "settings.mode": [...notTexts, MISSING, "C"],
        "settings.fastResync": notBooleans,
        newSecret: notBooleans,
        encrypt: notBooleans,
        "settings.copyLimitMib": [...notWholeNumbers(1, 4096), MISSING],
        "settings.compareEveryDays": orNull(notWholeNumbers(1, 365)),
      },
    ),
    "replicated-disk.compare": aboutDisk(clusterId),
    "replicated-disk.grow": aboutDisk(
      clusterId,
      { sizeMib: 200, deleteSnapshots: [{ node: "alpha", name: "data-1" }] },
      {
        sizeMib: notWholeNumbers(1, 1024 ** 3),
        deleteSnapshots: notLists,
        "deleteSnapshots.*.node": [...notAnyNode, MISSING],
        "deleteSnapshots.*.name": [...notTexts, MISSING, "", "-f", "a/b"],
      },
    ),
    "replicated-disk.repair": aboutDisk(
      clusterId,
      { node: "alpha", reason: "Bad block" },
      { ...badNode, ...badRequiredReason },
    ),
    "replicated-disk.replace": aboutDisk(
      clusterId,
      { node: "alpha", device: "", place: { kind: "volume", group: "vg0" } },
      {
        ...badNode,
        ...badPlace("place"),
        device: [...notTexts, MISSING, "/dev/sdc", "sdb", "/dev/../etc/passwd"],
      },
    ),
    "replicated-disk.free-space": {
      good: { clusterId, node: "alpha", device: "/dev/disk-files/Data-0123abcd", reason: "Not needed" },
      bad: {
        ...badCluster,
        ...badNode,
        ...badRequiredReason,
        device: [...notTexts, MISSING, "", "sdb", "/dev/../etc/passwd"],
      },
    },
    "replicated-disk.keep-data": aboutDisk(
      clusterId,
      { node: "alpha", reason: "Newest" },
      { ...badNode, ...badRequiredReason, snapshot: notBooleans },
    ),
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
