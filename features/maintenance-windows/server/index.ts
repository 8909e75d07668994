import {
  deleteMaintenanceWindows,
  maintenanceWindowHandlers,
  maintenanceWindows,
  recentWindows,
  startMaintenanceWindows,
  windowSchedule,
} from "@/features/maintenance-windows/server/maintenance-windows";
import type { FeatureServer } from "@/server/feature-server";

export const maintenanceWindowServer = {
  handlers: maintenanceWindowHandlers,
  start: startMaintenanceWindows,
  schedule: windowSchedule,
  deleteWithCluster: deleteMaintenanceWindows,
  provides: { maintenanceWindows, recentWindows },
} as const satisfies FeatureServer;
