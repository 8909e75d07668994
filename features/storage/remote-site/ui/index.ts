import type { FeatureUi } from "@/components/feature-ui";
import { remoteSiteVerbs } from "@/features/storage/remote-site/ui/remote-site-verbs";

export const remoteSiteUi = {
  verbs: remoteSiteVerbs,
} as const satisfies FeatureUi;
