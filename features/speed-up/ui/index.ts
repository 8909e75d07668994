import type { FeatureUi } from "@/components/feature-ui";
import { SpeedLine } from "@/features/speed-up/ui/speed-line";
import { speedVerbs } from "@/features/speed-up/ui/speed-verbs";

export const speedUpUi = { verbs: speedVerbs, clusterLine: SpeedLine } as const satisfies FeatureUi;
