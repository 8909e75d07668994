import type { ClusterState } from "@/protocol/console-state";
import type { HostReport } from "@/protocol/host-report";
import { addressKindOf, addressOfResource } from "@/protocol/resource-claims";
import { isSameAddress } from "@/protocol/subnet";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { Log } from "@/server/log";

/** Each cluster has one address checked per interval, in turn. */
const EVERY_MS = 10_000;
const DEADLINE_S = 10;

interface Parts {
  hub: Pick<AgentHub, "runTask">;
  /** An operation is running, which may be moving an address. */
  isBusy(clusterId: string): boolean;
  changed(clusterId: string): void;
  log: Log;
}
interface Watched {
  clusterId: string;
  askedAt: number;
  next: number;
  /** Address → MAC address of the other machine. */
  taken: Map<string, string>;
}

/**
 * Notices when a machine outside the cluster takes the address of a running group. IPaddr2 checks this only when it starts,
 * if at all. The agent of the group's node asks the network who else has the address.
 */
export class AddressWatch {
  readonly #watched = new Map<string, Watched>();

  constructor(private readonly parts: Parts) {}

  of(clusterId: string): Record<string, string> {
    return Object.fromEntries(this.#watched.get(clusterId)?.taken ?? []);
  }

  forget(clusterId: string): void {
    this.#watched.delete(clusterId);
  }

  /** Called with each merged state; checks the next address when the interval is over. */
  consider(cluster: ClusterState, hostOf: (serverId: string) => HostReport | null, now = Date.now()): void {
    const watched = this.#watched.get(cluster.id) ?? {
      clusterId: cluster.id,
      askedAt: now,
      next: 0,
      taken: new Map(),
    };
    this.#watched.set(cluster.id, watched);
    if (now - watched.askedAt < EVERY_MS || this.parts.isBusy(cluster.id)) return;
    watched.askedAt = now;
    const owned = ownedAddresses(cluster);
    for (const address of watched.taken.keys())
      if (!owned.some((each) => each.address === address)) watched.taken.delete(address);
    const asked = owned[watched.next++ % Math.max(1, owned.length)];
    const host = asked && hostOf(asked.serverId);
    const adapter = host?.interfaces.find(({ addresses }) =>
      addresses.some(({ address }) => asked && isSameAddress(address, asked.address)),
    );
    if (!asked || !adapter) return;
    // The address may move to another node while it is checked. A node without its agent may hold it unnoticed.
    const own = Object.values(cluster.nodes)
      .filter(({ agent }) => agent === "connected")
      .flatMap(({ serverId }) => macsOf(hostOf(serverId)));
    this.#ask(watched, asked, adapter.name, own).catch((error) =>
      this.parts.log.debug({ error, address: asked.address }, "an address could not be asked for"),
    );
  }

  async #ask(
    watched: Watched,
    { address, serverId }: { address: string; serverId: string },
    adapter: string,
    own: readonly string[],
  ): Promise<void> {
    const { by } = await this.parts.hub.runTask(
      serverId,
      "address.check",
      { address, adapter },
      { deadlineSeconds: DEADLINE_S },
    );
    const other = by !== null && !own.includes(by.toLowerCase()) ? by : null;
    if (other === (watched.taken.get(address) ?? null)) return;
    if (other === null) watched.taken.delete(address);
    else watched.taken.set(address, other);
    this.parts.changed(watched.clusterId);
  }
}

const macsOf = (host: HostReport | null): string[] =>
  (host?.interfaces ?? []).flatMap(({ mac }) => mac?.toLowerCase() ?? []);

/** Addresses of online resources whose node has a connected agent. */
const ownedAddresses = ({ resources, nodes }: ClusterState) =>
  Object.values(resources).flatMap((resource) => {
    // Only addresses that move by ARP: the router of a cloud may answer ARP for every address.
    const kind = addressKindOf(resource);
    const address = kind === "lan" || kind === "shared" ? addressOfResource(resource) : null;
    const node = resource.owner === null ? undefined : nodes[resource.owner];
    if (address === null || resource.state !== "online" || node?.agent !== "connected") return [];
    return [{ address, serverId: node.serverId }];
  });
