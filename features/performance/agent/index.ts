import type { FeatureAgent } from "@/agent/feature-agent";
import { readLoad } from "@/features/performance/agent/read-load";

export const performanceAgent = {
  readers: { load: { units: [], read: readLoad } },
} as const satisfies FeatureAgent;
