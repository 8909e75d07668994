import type { FeatureUi } from "@/components/feature-ui";
import { definitionFileVerbs } from "@/features/definition-file/ui/definition-file-verbs";

export const definitionFileUi = {
  verbs: definitionFileVerbs,
} as const satisfies FeatureUi;
