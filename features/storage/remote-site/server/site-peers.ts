import type { Link } from "@/features/storage/remote-site/protocol";
import type { Definition } from "@/protocol/definition";
import { participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** Limit of a transfer's destination. */
const PEERS_MAX = 32;

/**
 * A cluster's nodes as the other site lists them, once for each address. A node that is off keeps the keys that `known` has
 * for one of its addresses in `before`.
 */
export async function peersOf(
  run: OperationRun,
  definition: Definition,
  { id, port }: { id: string; port: number },
  known: { peers: Link["peers"]; before: Definition } = { peers: [], before: definition },
): Promise<Link["peers"]> {
  const listed = await Promise.all(
    participantsOf(definition).map(async (node) => {
      const keys = run.isConnected(node)
        ? {
            ...(await run.task(node, "remote-site.host-key", {})),
            ...(await run.task(node, "snapshot.make-key", { id })),
          }
        : known.peers.find(({ host }) => addressesOf(known.before, node.name).includes(host));
      if (!keys) return [];
      const { hostKey, publicKey } = keys;
      return addressesOf(definition, node.name).map((host) => ({ host, port, hostKey, publicKey }));
    }),
  );
  const [first, others] = [
    listed.flatMap((each) => each.slice(0, 1)),
    listed.flatMap((each) => each.slice(1)),
  ];
  return [...first, ...others].slice(0, PEERS_MAX);
}

/** A network for heartbeats alone does not reach another site. */
function addressesOf({ networks }: Definition, node: string): string[] {
  const addresses = networks
    .filter(({ role }) => role !== "private")
    .flatMap(({ interfaces }) => interfaces)
    .flatMap((each) => (each.node === node ? each.address : []));
  return addresses.length > 0 ? addresses : [node];
}
