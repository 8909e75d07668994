import type { FeatureUi } from "@/components/feature-ui";

export const metricUi = {
  tokenHints: { metrics: () => import("@/features/metrics/ui/metrics-hint").then((m) => m.MetricsHint) },
} as const satisfies FeatureUi;
