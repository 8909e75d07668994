import type { FeatureAgent } from "@/agent/feature-agent";
import { checkConfiguration } from "@/features/logs/agent/check-configuration";
import { readLogs } from "@/features/logs/agent/read-logs";

export const logAgent = {
  executors: { "logs.read": readLogs, "service.check-configuration": checkConfiguration },
} as const satisfies FeatureAgent;
