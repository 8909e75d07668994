import { Siren } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { drillVerbs } from "@/features/drills/ui/drill-verbs";

export const drillUi = {
  verbs: drillVerbs,
  pages: { drills: () => import("@/features/drills/ui/drills-page").then((m) => m.DrillsPage) },
  applicationCards: { proof: () => import("@/features/drills/ui/proof-card").then((m) => m.ProofCard) },
  pageIcons: { drills: Siren },
} as const satisfies FeatureUi;
