"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { inUseIn } from "@/components/forms/in-use";
import type { ClusterState } from "@/protocol/console-state";
import { claimKey, claimsOf } from "@/protocol/resource-claims";
import { canHaveAddress, surroundingsOf } from "@/protocol/surroundings";

/**
 * Parameters of a new resource that another one uses already, and addresses that no node can have: parameter → what is
 * wrong.
 */
export function useClaimFaults(
  cluster: ClusterState | null,
  type: string,
  parameters: Record<string, string>,
): Record<string, string> {
  const t = useTranslations("forms.claim");
  const servers = useConsole((state) => state.servers) ?? {};
  if (!cluster) return {};
  const inUse = inUseIn(cluster);
  const nodes = Object.values(cluster.nodes).map(({ serverId }) => servers[serverId]?.report ?? null);
  const { subnets, isComplete } = surroundingsOf(nodes);
  const range = cluster.cloud?.range;
  const around = range
    ? { subnets: [range], isComplete: true }
    : {
        subnets: [...new Set([...subnets, ...Object.values(cluster.networks).map(({ subnet }) => subnet)])],
        isComplete: isComplete && !parameters.nic,
      };
  return Object.fromEntries(
    claimsOf(type, parameters).flatMap((claim): [string, string][] => {
      const { what, value, parameter } = claim;
      const by = inUse.get(claimKey(claim));
      if (by !== undefined) return [[parameter ?? "", t("inUse", { by, value })]];
      if (what !== "address" || !parameter || canHaveAddress(value, around)) return [];
      return [[parameter, t("notOfNetwork", { value: around.subnets.join(", ") })]];
    }),
  );
}
