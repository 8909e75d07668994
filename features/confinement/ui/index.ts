import type { FeatureUi } from "@/components/feature-ui";
import { denialVerbs } from "@/features/confinement/ui/denial-verbs";

export const confinementUi = { verbs: denialVerbs } as const satisfies FeatureUi;
