import type { FeatureCases } from "@/e2e/feature-cases";
import { badNewDisk } from "@/features/storage/disks/testing/cases";
import { excuses } from "@/lab/torture/month/played";
import { badCluster } from "@/protocol/testing/bad-fields";
import { MISSING, notChoices, notNames, notTexts, notWholeNumbers } from "@/protocol/testing/bad-values";

export const sharedDiskCases = {
  requests: (clusterId) => ({
    "iscsi.connect": {
      good: {
        clusterId,
        address: "192.0.2.9",
        port: 3260,
        target: null,
        secrets: { chap: { user: "cluster", password: "s3cret" } },
      },
      bad: {
        ...badCluster,
        address: [...notTexts, MISSING, "", "array", "--login"],
        secondAddress: ["", "array", 7],
        port: [...notWholeNumbers(1, 65_535), MISSING],
        target: ["", "array", "iqn.a/../b", MISSING],
        "secrets.chap.user": [...notTexts, MISSING, "", "a b"],
        "secrets.chap.password": [...notTexts, MISSING, "", "a\nb"],
      },
    },
    "iscsi.disconnect": {
      good: { clusterId, target: "iqn.2026-01.com.example:array" },
      bad: { ...badCluster, target: [...notTexts, MISSING, "", "iqn.a/../b"] },
    },
    "shared-disk.create": {
      good: {
        clusterId,
        name: "Data",
        device: "/dev/sdb",
        mountPoint: "/srv/data",
        reservePercent: 20,
        failoverLimit: { threshold: 10, periodHours: 6 },
      },
      bad: {
        ...badCluster,
        name: [...notNames, MISSING],
        device: [...notTexts, MISSING, "", "sdb"],
        mountPoint: [...notTexts, MISSING, "", "/etc/x"],
        ...badNewDisk,
        layout: notChoices,
        reservePercent: [...notWholeNumbers(0, 80), MISSING],
      },
    },
    "shared-disk.reserve": { good: { clusterId }, bad: badCluster },
  }),
  dialogsElsewhere: {
    "connect-iscsi": "features/storage/shared-disks/shared-disks.uml.test.ts › a LUN of an array",
    "new-shared-disk": "features/storage/shared-disks/shared-disks.uml.test.ts › a LUN of an array",
    "disconnect-iscsi":
      "features/storage/shared-disks/shared-disks.uml.test.ts › a target that is not in use",
    "fence-by-reservations":
      "features/storage/shared-disks/shared-disks.uml.test.ts › by persistent reservations",
  },
  secondMonth: {
    "iscsi.connect": "set-up",
    "shared-disk.create": "set-up",
    "iscsi.disconnect": excuses.ownTests,
    "shared-disk.reserve": excuses.ownTests,
  },
} satisfies FeatureCases;
