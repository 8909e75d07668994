import {
  deleteOldLoad,
  performanceHandlers,
  startPerformance,
} from "@/features/performance/server/performance";
import type { FeatureServer } from "@/server/feature-server";

export const performanceServer = {
  handlers: performanceHandlers,
  start: startPerformance,
  deleteOld: deleteOldLoad,
} as const satisfies FeatureServer;
