import { backupHandlers, backupSchedule, startBackups } from "@/features/backups/server/backups";
import type { FeatureServer } from "@/server/feature-server";

export const backupServer = {
  handlers: backupHandlers,
  start: startBackups,
  schedule: backupSchedule,
} as const satisfies FeatureServer;
