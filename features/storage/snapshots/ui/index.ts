import type { FeatureUi } from "@/components/feature-ui";
import { snapshotVerbs } from "@/features/storage/snapshots/ui/snapshot-verbs";

export const snapshotUi = {
  verbs: snapshotVerbs,
} as const satisfies FeatureUi;
