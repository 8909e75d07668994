import type { FeatureAgent } from "@/agent/feature-agent";
import { consolePairExecutors } from "@/features/console-pair/agent/console-tasks";
import { followConsole } from "@/features/console-pair/agent/follow-console";

export const consolePairAgent = {
  executors: consolePairExecutors,
  recover: followConsole,
} as const satisfies FeatureAgent;
