import { Hourglass } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { retentionVerbs } from "@/features/retention/ui/retention-verbs";

export const retentionUi = {
  verbs: retentionVerbs,
  pages: { retention: () => import("@/features/retention/ui/retention-page").then((m) => m.RetentionPage) },
  pageIcons: { retention: Hourglass },
} as const satisfies FeatureUi;
