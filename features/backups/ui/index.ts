import type { FeatureUi } from "@/components/feature-ui";
import { backupVerbs } from "@/features/backups/ui/backup-verbs";

export const backupUi = {
  verbs: backupVerbs,
  pages: { backups: () => import("@/features/backups/ui/backups-page").then((m) => m.BackupsPage) },
} as const satisfies FeatureUi;
