"use client";
import { useQuery } from "@tanstack/react-query";
import { callApi } from "@/components/console/api-client";
import type { ClusterState } from "@/protocol/console-state";

/** Whether the address is free, asked from every node on the network. Not while the address has a `fault`. */
export function useFreeAddress(
  cluster: ClusterState | null,
  { network, address }: { network: string; address: string },
  fault: unknown,
) {
  const adapters = Object.fromEntries(
    Object.values(cluster?.interfaces ?? {})
      .filter((entry) => entry.network === network)
      .flatMap(({ node, adapter }) => {
        const serverId = cluster?.nodes[node]?.serverId;
        return serverId ? [[serverId, adapter]] : [];
      }),
  );
  return useQuery({
    queryKey: ["address-check", address, adapters],
    queryFn: ({ signal }) => callApi("checkAddress", { body: { adapters, address }, signal }),
    enabled: Object.keys(adapters).length > 0 && address !== "" && !fault,
    retry: false,
    staleTime: 5000,
  });
}
