"use client";
import { useQuery } from "@tanstack/react-query";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { useSettled } from "@/components/history/use-settled";
import { hasEnded } from "@/components/operation/operation-progress";
import type { NodeNeeds } from "@/features/application-templates/protocol";

/** What the nodes lack for the application; asked again while one lacks something. `needs` null: not asked yet. */
export function useNodeCheck(clusterId: string, needs: NodeNeeds | null) {
  const wanted = JSON.stringify(needs);
  const asked = useSettled(wanted, 400);
  const installation = useRequestOperation();
  const { operation, sending } = installation;
  const isInstalling = sending || (operation !== null && !hasEnded(operation));
  const check = useQuery({
    queryKey: ["application-check", clusterId, asked, operation?.id],
    queryFn: ({ signal }) =>
      callApi("checkApplication", {
        params: { id: clusterId },
        body: JSON.parse(asked) as NodeNeeds,
        signal,
        seconds: INSPECTION_SECONDS,
      }),
    // Halfway through an installation, a service exists and is still enabled.
    enabled: asked !== "null" && !isInstalling,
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
  return { ...check, installation, state: isInstalling ? "installing" : state } as const;
}
