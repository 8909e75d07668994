import type { FeatureUi } from "@/components/feature-ui";
import { applicationVerbs } from "@/features/application-templates/ui/application-verbs";

export const applicationUi = {
  verbs: applicationVerbs,
} as const satisfies FeatureUi;
