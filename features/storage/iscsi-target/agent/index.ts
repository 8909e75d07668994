import type { FeatureAgent } from "@/agent/feature-agent";
import { readTargets } from "@/features/storage/iscsi-target/agent/read-targets";
import { targetExecutors } from "@/features/storage/iscsi-target/agent/target-tasks";

export const targetAgent = {
  executors: targetExecutors,
  readers: { iscsiTargets: { units: [], read: readTargets } },
  followers: { "iscsi-target": { nothing: "Its resource agent removes what it made when it stops." } },
} as const satisfies FeatureAgent;
