import type { FeatureUi } from "@/components/feature-ui";
import { consolePairVerbs } from "@/features/console-pair/ui/console-pair-verbs";

export const consolePairUi = {
  verbs: consolePairVerbs,
} as const satisfies FeatureUi;
