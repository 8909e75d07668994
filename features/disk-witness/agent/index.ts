import type { FeatureAgent } from "@/agent/feature-agent";
import { diskWitnessExecutors } from "@/features/disk-witness/agent/disk-tasks";
import { disableSbd, readSbd, sbdService, sbdUnit } from "@/features/disk-witness/agent/sbd-service";

export const diskWitnessAgent = {
  executors: diskWitnessExecutors,
  readers: { sbd: { units: [sbdUnit], read: readSbd } },
  leave: disableSbd,
  sleepingService: sbdService,
} as const satisfies FeatureAgent;
