import type { Copy } from "@/features/storage/replicated-disks/protocol-new-disk";
import type { TaskInput } from "@/protocol/agent-task";
import { isSameAddress } from "@/protocol/subnet";

type Cluster = Pick<TaskInput<"cluster.follow">, "node" | "nodes">;

const shortName = (name: string) => name.toLowerCase().split(".")[0];

/**
 * The copies with the addresses that their nodes have in the replication network. `noted`: that network when this host's address
 * last matched. null: the disk is replicated outside the cluster's networks.
 */
export function followAddresses(
  copies: readonly Copy[],
  hostname: string,
  { node, nodes }: Cluster,
  noted: string | null,
): { network: string; copies: Copy[] } | null {
  const addressesOf = (host: string) =>
    nodes.find(({ name }) => (host === hostname ? name === node : shortName(name) === shortName(host)))
      ?.addresses ?? {};
  const own = copies.find((copy) => copy.hostname === hostname);
  const networks = Object.entries(addressesOf(hostname));
  const [network] =
    networks.find(([, address]) => own && isSameAddress(address, own.address)) ??
    networks.find(([name]) => name === noted) ??
    [];
  if (!own || network === undefined) return null;
  return {
    network,
    copies: copies.map((copy) => {
      const address = addressesOf(copy.hostname)[network];
      return address && !isSameAddress(address, copy.address) ? { ...copy, address } : copy;
    }),
  };
}
