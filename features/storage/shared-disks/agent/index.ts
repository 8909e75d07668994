import type { FeatureAgent } from "@/agent/feature-agent";
import { sharedDiskFollower } from "@/features/storage/shared-disks/agent/follow-cluster";
import { iscsiExecutors } from "@/features/storage/shared-disks/agent/iscsi-tasks";
import { readIscsi } from "@/features/storage/shared-disks/agent/read-iscsi";
import { readTransports } from "@/features/storage/shared-disks/agent/read-transports";
import { sharedDiskExecutors } from "@/features/storage/shared-disks/agent/volume-tasks";

export const sharedDiskAgent = {
  executors: { ...iscsiExecutors, ...sharedDiskExecutors },
  readers: { iscsi: { units: [], read: readIscsi }, transports: { units: [], read: () => readTransports() } },
  followers: { "shared-disk": sharedDiskFollower },
} as const satisfies FeatureAgent;
