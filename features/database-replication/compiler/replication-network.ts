interface Addressed {
  name: string;
  /** By network. */
  addresses: Record<string, string>;
}

/**
 * The network in which a member has its stored address, which also finds a renamed one. If all addresses have changed, the stored
 * name counts. null: the cluster no longer has that network.
 */
export function replicationNetworkOf(
  stored: { nodes: Record<string, string>; network?: string | null },
  nodes: readonly Addressed[],
): string | null {
  const entries = nodes.flatMap(({ name: node, addresses }) =>
    Object.entries(addresses).map(([network, address]) => ({ node, network, address })),
  );
  const found =
    entries.find(({ node, address }) => stored.nodes[node] === address) ??
    entries.find(({ network }) => network === stored.network);
  return found?.network ?? null;
}
