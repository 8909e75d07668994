"use client";
import { useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import { useConsole } from "@/components/console/use-console";
import type { NamedApplication } from "@/components/feature-ui";
import type { FailoverCost } from "@/features/failover-cost/protocol";

const REFRESH_MS = 3000;

/** What a failover of an application would cost. `cost` null: it has no single owner that could fail, or there is no answer. */
export function useCost({ clusterId: id, name }: NamedApplication): {
  cost: FailoverCost | null;
  isError: boolean;
} {
  // When a standby falls behind, the last answer must not stay until the next one.
  const gaps = useConsole(({ clusters }) => clusters[id]?.dataGaps.length);
  const { data, isError } = useQuery({
    queryKey: ["failover-costs", id, gaps],
    queryFn: () =>
      callApi("listFailoverCosts", { params: { id }, signal: AbortSignal.timeout(3 * REFRESH_MS) }),
    refetchInterval: REFRESH_MS,
    // Rows that scroll into view share the answer.
    staleTime: REFRESH_MS,
    // An old figure is never shown.
    retry: false,
    gcTime: 0,
    networkMode: "always",
  });
  return { cost: (!isError && data?.find(({ group }) => group === name)) || null, isError };
}
