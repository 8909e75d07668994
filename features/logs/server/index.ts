import { logHandlers } from "@/features/logs/server/log-handlers";
import type { FeatureServer } from "@/server/feature-server";

export const logServer = {
  handlers: logHandlers,
} as const satisfies FeatureServer;
