import type { FeatureUi } from "@/components/feature-ui";
import { diskVerbs } from "@/features/storage/replicated-disks/ui/disk-verbs";
import { ReplicatedDiskLines } from "@/features/storage/replicated-disks/ui/replicated-disk-lines";
import { upkeepVerbs } from "@/features/storage/replicated-disks/ui/upkeep-verbs";

export const replicatedDiskUi = {
  verbs: [...diskVerbs, ...upkeepVerbs],
  clusterLine: ReplicatedDiskLines,
} as const satisfies FeatureUi;
