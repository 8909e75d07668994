import type { FindClaims } from "@/compiler/applications/claim";
import { farmsOf } from "@/features/load-balancing/compiler/read-farms";

/** The farm's service is an application of its own: it was there before the farm, and stays without it. */
export const farmClaims: FindClaims = (definition) =>
  farmsOf(definition).map(({ name, clone, resource, addressResource, ip, rules }) => ({
    kind: "farm",
    id: ip,
    groups: [...new Set([name, clone])],
    port: rules.find(({ protocol }) => protocol !== "udp")?.from,
    essentials: { clone, balancer: resource, address: addressResource ?? undefined },
  }));
