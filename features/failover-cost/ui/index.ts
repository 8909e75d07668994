import type { FeatureUi } from "@/components/feature-ui";
import { CostPanel } from "@/features/failover-cost/ui/cost-panel";

export const failoverCostUi = {
  clusterPanel: CostPanel,
} as const satisfies FeatureUi;
