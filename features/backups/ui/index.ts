import { DatabaseBackup } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { backupVerbs } from "@/features/backups/ui/backup-verbs";

export const backupUi = {
  verbs: backupVerbs,
  pages: { backups: () => import("@/features/backups/ui/backups-page").then((m) => m.BackupsPage) },
  pageIcons: { backups: DatabaseBackup },
} as const satisfies FeatureUi;
