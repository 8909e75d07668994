import type { FeatureAgent } from "@/agent/feature-agent";
import { patchingExecutors } from "@/features/patching/agent/update-tasks";

export const patchingAgent = {
  executors: patchingExecutors,
} as const satisfies FeatureAgent;
