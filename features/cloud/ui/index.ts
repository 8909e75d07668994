import type { FeatureUi } from "@/components/feature-ui";
import { CloudLine } from "@/features/cloud/ui/cloud-line";

export const cloudUi = {
  clusterLine: CloudLine,
  wizardHosting: { load: () => import("@/features/cloud/ui/cloud-wizard").then((m) => m.cloudWizard) },
} as const satisfies FeatureUi;
