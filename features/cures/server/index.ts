import { cureOperations } from "@/features/cures/server/apply-cures";
import { cureHandlers } from "@/features/cures/server/preview-cure";
import type { FeatureServer } from "@/server/feature-server";

export const cureServer = {
  handlers: cureHandlers,
  operations: () => cureOperations,
} as const satisfies FeatureServer;
