import type { FeatureUi } from "@/components/feature-ui";
import { diskVerbs } from "@/features/storage/replicated-disks/ui/disk-verbs";
import { upkeepVerbs } from "@/features/storage/replicated-disks/ui/upkeep-verbs";

export const replicatedDiskUi = {
  verbs: [...diskVerbs, ...upkeepVerbs],
} as const satisfies FeatureUi;
