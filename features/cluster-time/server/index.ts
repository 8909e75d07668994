import { clockPart } from "@/features/cluster-time/server/clock-state";
import { clockWrong } from "@/features/cluster-time/server/clock-wrong";
import { timeOperations } from "@/features/cluster-time/server/time-operations";
import { timeSettings } from "@/features/cluster-time/server/time-settings";
import type { FeatureServer } from "@/server/feature-server";

export const timeServer = {
  operations: timeOperations,
  states: { clock: clockPart },
  troubles: [clockWrong],
  nodeSettings: timeSettings,
} as const satisfies FeatureServer;
