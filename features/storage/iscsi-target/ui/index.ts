import type { FeatureUi } from "@/components/feature-ui";
import { targetVerbs } from "@/features/storage/iscsi-target/ui/iscsi-target-verbs";

export const targetUi = {
  verbs: targetVerbs,
} as const satisfies FeatureUi;
