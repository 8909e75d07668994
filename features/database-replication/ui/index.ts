import type { FeatureUi } from "@/components/feature-ui";
import { databaseVerbs } from "@/features/database-replication/ui/database-verbs";

export const databaseUi = {
  verbs: databaseVerbs,
} as const satisfies FeatureUi;
