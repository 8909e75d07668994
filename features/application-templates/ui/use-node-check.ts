"use client";
import { useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import { useSettled } from "@/components/history/use-settled";
import type { NodeNeeds } from "@/features/application-templates/protocol";

/** What the nodes lack for the application; asked again while one lacks something. `needs` null: not asked yet. */
export function useNodeCheck(clusterId: string, needs: NodeNeeds | null) {
  const wanted = JSON.stringify(needs);
  const asked = useSettled(wanted, 400);
  const check = useQuery({
    queryKey: ["application-check", clusterId, asked],
    queryFn: ({ signal }) =>
      callApi("checkApplication", {
        params: { id: clusterId },
        body: JSON.parse(asked) as NodeNeeds,
        signal,
        seconds: 90,
      }),
    enabled: asked !== "null",
    refetchInterval: ({ state }) =>
      state.data?.nodes.some(
        ({ faults, warnings, unchecked }) => unchecked || faults.length + warnings.length > 0,
      )
        ? 3000
        : false,
    retry: false,
    staleTime: 3000,
  });
  const isAnswered = asked === wanted && check.data !== undefined;
  const hasFaults = check.data?.nodes.some(({ faults }) => faults.length > 0);
  /** If the console cannot check, the resource agents still do before anything is made. */
  const state = check.isError ? "ready" : !isAnswered ? "checking" : hasFaults ? "faults" : "ready";
  return { ...check, state } as const;
}
