import { CloudLine } from "@/features/cloud/ui/cloud-line";
import type { FeatureUi } from "@/components/feature-ui";

export const cloudUi = {
clusterLine: CloudLine,
} as const satisfies FeatureUi;
