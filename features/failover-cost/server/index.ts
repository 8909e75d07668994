import type { GroupsWith } from "@/features/failover-cost/server/failover-costs";
import { failoverCostHandlers, failoverCosts } from "@/features/failover-cost/server/failover-costs";
import type { FeatureParts } from "@/server/feature-parts";
import type { FeatureServer } from "@/server/feature-server";

interface Needs {
  groupsOnDisk: GroupsWith;
}

export const failoverCostServer = ({ groupsOnDisk }: Needs) =>
  ({
    handlers: (parts) => failoverCostHandlers(failoverCosts(parts, groupsOnDisk)),
    provides: {
      failoverCosts: (parts: Pick<FeatureParts, "clusters">) => failoverCosts(parts, groupsOnDisk),
    },
  }) as const satisfies FeatureServer;
