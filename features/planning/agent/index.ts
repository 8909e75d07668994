import type { FeatureAgent } from "@/agent/feature-agent";
import { measureUse } from "@/features/planning/agent/measure-use";

export const planningAgent = {
  executors: { "use.measure": measureUse },
} as const satisfies FeatureAgent;
