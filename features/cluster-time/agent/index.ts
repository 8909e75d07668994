import type { FeatureAgent } from "@/agent/feature-agent";
import { keepOwnTime } from "@/features/cluster-time/agent/chrony-settings-file";
import { readTime, timeUnits } from "@/features/cluster-time/agent/read-time";
import { timeExecutors } from "@/features/cluster-time/agent/time-tasks";

export const timeAgent = {
  executors: timeExecutors,
  readers: { time: { units: timeUnits, read: readTime } },
  leave: keepOwnTime,
} as const satisfies FeatureAgent;
