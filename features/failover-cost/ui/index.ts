import { CostPanel } from "@/features/failover-cost/ui/cost-panel";
import type { FeatureUi } from "@/components/feature-ui";

export const failoverCostUi = {
clusterPanel: CostPanel,
} as const satisfies FeatureUi;
