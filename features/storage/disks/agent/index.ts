import { readUnfinishedDisks } from "@/agent/disks/unfinished-disks";
import type { FeatureAgent } from "@/agent/feature-agent";
import { rescanDisks } from "@/features/storage/disks/agent/rescan-disks";

export const storageAgent = {
  executors: { "disks.rescan": rescanDisks },
  readers: { unfinishedDisks: { units: [], read: readUnfinishedDisks } },
} as const satisfies FeatureAgent;
