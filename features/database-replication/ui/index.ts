import type { FeatureUi } from "@/components/feature-ui";
import { databaseVerbs } from "@/features/database-replication/ui/database-verbs";

export const databaseUi = {
  verbs: databaseVerbs,
  connectionHints: {
    database: () =>
      import("@/features/database-replication/ui/connection-hint").then((m) => m.ConnectionHint),
  },
} as const satisfies FeatureUi;
