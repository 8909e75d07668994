import type { FeatureUi } from "@/components/feature-ui";
import { speedVerbs } from "@/features/speed-up/ui/speed-verbs";

export const speedUpUi = {
  verbs: speedVerbs,
  clusterHints: { speedUp: () => import("@/features/speed-up/ui/speed-line").then((m) => m.SpeedLine) },
} as const satisfies FeatureUi;
