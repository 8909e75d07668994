import type { NodeKeys, Peer } from "@/features/storage/synced-folders/protocol";

/** A node's peers for the cluster's other nodes. `published` keys are newer than its own; known addresses keep their order. */
export const followedPeers = (
  known: readonly Peer[],
  others: readonly { name: string; addresses: Record<string, string> }[],
  published: NodeKeys["nodes"],
): Peer[] =>
  others.flatMap(({ name: node, addresses: byNetwork }) => {
    const old = known.find((each) => each.node === node);
    const keys = published.find((each) => each.node === node) ?? old;
    const now = Object.values(byNetwork);
    const addresses = [...new Set([...(old?.addresses ?? []).filter((each) => now.includes(each)), ...now])];
    return keys && now.length > 0
      ? [{ node, addresses, hostKey: keys.hostKey, publicKey: keys.publicKey }]
      : [];
  });
