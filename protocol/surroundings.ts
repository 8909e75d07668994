import type { HostReport } from "@/protocol/host-report";
import { isHostAddress, isInSubnet, subnetOf } from "@/protocol/subnet";

/** The networks that a cluster's nodes are on. */
export interface Surroundings {
  /** Known subnets of the nodes' adapters. */
  subnets: readonly string[];
  /** The same for each node, in the order of the definition. Empty for a node without a report. */
  ofNodes?: readonly (readonly string[])[];
  /** All nodes have reported their adapters, so there are no other subnets. */
  isComplete: boolean;
}

/** From the last reports of the nodes' agents; null: no report yet. */
export function surroundingsOf(hosts: readonly (HostReport | null)[]): Surroundings {
  const ofNodes = hosts.map((host) =>
    (host?.interfaces ?? [])
      .filter(({ loopback }) => !loopback)
      .flatMap(({ addresses }) => addresses)
      // Secondary addresses belong to groups.
      .filter(({ secondary, linkLocal }) => !secondary && !linkLocal)
      .map(({ address, prefix }) => subnetOf(address, prefix)),
  );
  return { subnets: [...new Set(ofNodes.flat())], ofNodes, isComplete: hosts.every((host) => host !== null) };
}

/** Whether a node can have this additional address; true if unknown. */
export function canHaveAddress(address: string, { subnets, isComplete }: Surroundings): boolean {
  const around = subnets.filter((subnet) => isInSubnet(address, subnet));
  if (around.length === 0) return !isComplete;
  return around.some((subnet) => isHostAddress(address, subnet));
}
