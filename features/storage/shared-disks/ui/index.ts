import type { FeatureUi } from "@/components/feature-ui";
import { sharedDiskVerbs } from "@/features/storage/shared-disks/ui/shared-disk-verbs";

export const sharedDiskUi = {
  verbs: sharedDiskVerbs,
} as const satisfies FeatureUi;
