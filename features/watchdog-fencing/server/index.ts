import { chooseWitness, newWitnessOf } from "@/features/watchdog-fencing/server/choose-witness";
import { watchdogOperations } from "@/features/watchdog-fencing/server/watchdog-operations";
import { watchdogSettings } from "@/features/watchdog-fencing/server/watchdog-settings";
import { watchdogPart, watchdogUnsafe } from "@/features/watchdog-fencing/server/watchdog-unsafe";
import type { FeatureServer } from "@/server/feature-server";

export const watchdogServer = {
  operations: watchdogOperations,
  states: { watchdogFencing: watchdogPart },
  troubles: [watchdogUnsafe],
  lastNodeSettings: watchdogSettings,
  provides: { chooseWitness, newWitnessOf },
} as const satisfies FeatureServer;
