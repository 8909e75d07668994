import { HardDrive } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { storageVerbs } from "@/features/storage/disks/ui/storage-verbs";

export const storageUi = {
  verbs: storageVerbs,
  pageIcons: { storage: HardDrive },
} as const satisfies FeatureUi;
