import type { DrillPlan } from "@/features/drills/protocol";
import type { FailoverCost } from "@/features/failover-cost/protocol";
import type { Phrase } from "@/protocol/problem";

/** Expected loss and time of the groups that a drill measures. */
export const expectedCosts = (costs: FailoverCost[], { probes }: DrillPlan): Phrase[] =>
  costs
    .filter(({ group }) => probes.some((probe) => probe.group === group))
    .flatMap(({ sentences }) => sentences);
