import { ChartLine } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { LoadLine } from "@/features/performance/ui/load-line";
import { performanceVerbs } from "@/features/performance/ui/performance-verbs";

export const performanceUi = {
  verbs: performanceVerbs,
  pages: {
    performance: () => import("@/features/performance/ui/performance-page").then((m) => m.PerformancePage),
  },
  nodeLine: LoadLine,
  pageIcons: { performance: ChartLine },
} as const satisfies FeatureUi;
