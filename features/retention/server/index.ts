import { keptFrom, retentionHandlers, startRetention } from "@/features/retention/server/retention";
import type { FeatureServer } from "@/server/feature-server";

export const retentionServer = {
  handlers: retentionHandlers,
  start: startRetention,
  provides: { keptFrom },
} as const satisfies FeatureServer;
