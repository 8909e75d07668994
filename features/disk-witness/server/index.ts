import { diskWitnessLost } from "@/features/disk-witness/server/disk-witness-lost";
import { diskWitnessSettings } from "@/features/disk-witness/server/disk-witness-settings";
import { diskWitnessPart } from "@/features/disk-witness/server/disk-witness-state";
import type { FeatureServer } from "@/server/feature-server";

export const diskWitnessServer = {
  states: { diskWitness: diskWitnessPart },
  troubles: [diskWitnessLost],
  lastNodeSettings: diskWitnessSettings,
} as const satisfies FeatureServer;
