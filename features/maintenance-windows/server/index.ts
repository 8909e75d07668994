import {
  deleteMaintenanceWindows,
  maintenanceWindowHandlers,
  maintenanceWindows,
  plannedWindows,
  recentWindows,
  startMaintenanceWindows,
} from "@/features/maintenance-windows/server/maintenance-windows";
import type { FeatureServer } from "@/server/feature-server";

export const maintenanceWindowServer = {
  handlers: maintenanceWindowHandlers,
  start: startMaintenanceWindows,
  schedules: plannedWindows,
  deleteWithCluster: deleteMaintenanceWindows,
  provides: { maintenanceWindows, recentWindows },
} as const satisfies FeatureServer;
