import type { FeatureUi } from "@/components/feature-ui";
import { folderVerbs } from "@/features/storage/synced-folders/ui/folder-verbs";

export const folderUi = {
  verbs: folderVerbs,
} as const satisfies FeatureUi;
