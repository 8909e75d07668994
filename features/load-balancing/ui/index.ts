import { Split } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { farmVerbs } from "@/features/load-balancing/ui/farm-verbs";

export const farmUi = {
  verbs: farmVerbs,
  pages: { farms: () => import("@/features/load-balancing/ui/farms-page").then((m) => m.FarmsPage) },
  pageIcons: { farms: Split },
} as const satisfies FeatureUi;
