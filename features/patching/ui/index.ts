import type { FeatureUi } from "@/components/feature-ui";
import { patchingVerbs } from "@/features/patching/ui/patching-verbs";

export const patchingUi = {
  verbs: patchingVerbs,
} as const satisfies FeatureUi;
