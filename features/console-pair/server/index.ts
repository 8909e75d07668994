import { consolePairOperations } from "@/features/console-pair/server/move-console";
import { refuseMovedConsole } from "@/features/console-pair/server/moved-mark";
import type { FeatureServer } from "@/server/feature-server";

export const consolePairServer = {
  operations: consolePairOperations,
  start: refuseMovedConsole,
} as const satisfies FeatureServer;
