import type { FeatureAgent } from "@/agent/feature-agent";
import { farmExecutors } from "@/features/load-balancing/agent/farm-tasks";
import { readFarms } from "@/features/load-balancing/agent/read-farms";

export const farmAgent = {
  executors: farmExecutors,
  readers: { farms: { units: [], read: readFarms } },
  followers: { farm: { nothing: "Its resource agent removes what it made when it stops." } },
} as const satisfies FeatureAgent;
