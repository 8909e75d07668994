import { accessDenied } from "@/features/confinement/server/access-denied";
import { denialHandlers } from "@/features/confinement/server/denial-handlers";
import { labelSettings } from "@/features/confinement/server/label-settings";
import type { FeatureServer } from "@/server/feature-server";

export const confinementServer = {
  handlers: denialHandlers,
  nodeSettings: labelSettings,
  troubles: [accessDenied],
  // They name users' files.
  publishReport: ({ denials }) => (denials ? { denials: null } : {}),
} as const satisfies FeatureServer;
