import type { FeatureAgent } from "@/agent/feature-agent";
import { cloudExecutors } from "@/features/cloud/agent/cloud-tasks";

export const cloudAgent = {
  executors: cloudExecutors,
} as const satisfies FeatureAgent;
