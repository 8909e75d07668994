"use client";
import { lazy, Suspense } from "react";

const CostList = lazy(async () => ({
  default: (await import("@/features/failover-cost/ui/cost-list")).CostList,
}));

/** Loads on demand, so that the first page needs no query library. */
export const CostPanel = ({ clusterId }: { clusterId: string }) => (
  <Suspense>
    <CostList clusterId={clusterId} />
  </Suspense>
);
