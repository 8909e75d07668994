import { ChartLine } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { performanceVerbs } from "@/features/performance/ui/performance-verbs";

export const performanceUi = {
  verbs: performanceVerbs,
  pages: {
    performance: () => import("@/features/performance/ui/performance-page").then((m) => m.PerformancePage),
  },
  pageIcons: { performance: ChartLine },
} as const satisfies FeatureUi;
