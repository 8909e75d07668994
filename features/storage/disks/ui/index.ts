import { HardDrive } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { storageVerbs } from "@/features/storage/disks/ui/storage-verbs";

export const storageUi = {
  verbs: storageVerbs,
  pages: { storage: () => import("@/features/storage/disks/ui/storage-page").then((m) => m.StoragePage) },
  pageIcons: { storage: HardDrive },
} as const satisfies FeatureUi;
