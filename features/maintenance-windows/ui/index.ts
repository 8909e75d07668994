import type { FeatureUi } from "@/components/feature-ui";
import { maintenanceWindowVerbs } from "@/features/maintenance-windows/ui/window-verbs";

export const maintenanceWindowUi = {
  verbs: maintenanceWindowVerbs,
} as const satisfies FeatureUi;
