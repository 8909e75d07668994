import type { ClusterState } from "@/protocol/console-state";

type Placed = Pick<ClusterState["groups"][string], "name" | "nodes" | "owner">;

/** A clone serves on each node that runs it. A replica does not serve while another node is its only primary. */
export const servesOn = ({ nodes, owner }: Placed, node: string): boolean =>
  owner === null ? nodes.includes(node) : owner === node;

export const groupsOn = (groups: Record<string, Placed>, node: string): string[] =>
  Object.values(groups)
    .filter((group) => servesOn(group, node))
    .map(({ name }) => name);
