import type { FeatureCases } from "@/e2e/feature-cases";
import { nobody } from "@/protocol/testing/bad-fields";
import { notUuidTexts } from "@/protocol/testing/bad-values";

export const maintenanceWindowCases = {
  dialogsElsewhere: {
    "maintenance-windows":
      "features/notifications/maintenance-window.e2e.ts › a maintenance window silences a failover",
  },
  badInAddress: { "params.window": [...notUuidTexts, nobody] },
  goodInAddress: { "params.window": nobody },
  excusedEndpoints: {
    "they read neither a definition nor a stored secret": ["endMaintenanceWindow"],
    "they return names, times and settings that the caller has sent": ["addMaintenanceWindow"],
  },
} satisfies FeatureCases;
