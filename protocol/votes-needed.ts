/** How many of a cluster's nodes must run for quorum without a witness. With two, Corosync's `two_node` makes one enough. */
export const votesNeeded = (nodes: number): number => (nodes === 2 ? 1 : Math.floor(nodes / 2) + 1);
