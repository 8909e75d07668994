import { judgeTraffic, type Verdict } from "@/features/firewalls/compiler/judge-traffic";
import { type Flow, type HostOf, type Need, serves } from "@/features/firewalls/compiler/need";
import {
  adapterFor,
  anywhere,
  hostSubnet,
  isSameFamily,
  portsText,
} from "@/features/firewalls/compiler/openings";
import type { PortCell, PortRow } from "@/features/firewalls/protocol";
import type { Filter } from "@/features/firewalls/protocol-rules";
import type { Definition } from "@/protocol/definition";
import { groupBy } from "@/protocol/group-by";

interface Surroundings extends Pick<Definition, "nodes" | "networks"> {
  hostOf: HostOf;
  /** The subnets for which to open applications; empty: as on the other nodes, or else that of each address. */
  clients?: readonly string[];
}

const NEVER_CLIENTS = ["127.0.0.0/8", "::1", "fe80::/10"];

/** The state of each needed port on each server, with the rules that would open it. */
export const portRows = (needs: readonly Need[], around: Surroundings): PortRow[] =>
  needs.map((need) => ({
    id: need.id,
    purpose: need.purpose,
    ports: need.ports && portsText(need.ports),
    from: [...new Set(need.flows.flatMap(({ peer }) => peer?.address ?? []))].sort(),
    group: need.listedAt,
    cells: [...groupBy(need.flows, ({ serverId }) => serverId)].map(([serverId, flows]) =>
      withUnsaved(cellOf(need, serverId, flows, around), need, flows, around),
    ),
  }));

const isOpen = ({ state }: PortCell) => state === "open" || state === "limited";

/** A port that neither configuration of the zones accepts is open for another reason, such as a policy. */
function withUnsaved(cell: PortCell, need: Need, flows: Flow[], around: Surroundings): PortCell {
  const host = around.hostOf(cell.serverId);
  const firewall = host?.firewall;
  if (!firewall?.unsaved || !host || !isOpen(cell)) return cell;
  const behind = (filter: Filter) => {
    const changed = { ...host, firewall: { ...firewall, filters: [filter] } };
    const hostOf: HostOf = (id) => (id === cell.serverId ? changed : around.hostOf(id));
    return cellOf(need, cell.serverId, flows, { ...around, hostOf });
  };
  const { running, saved } = firewall.unsaved;
  return { ...cell, isUnsaved: isOpen(behind(running)) && behind(saved).state === "closed" };
}

function cellOf(
  need: Need,
  serverId: string,
  flows: Flow[],
  { hostOf, nodes, networks, clients = [] }: Surroundings,
): PortCell {
  const { firewall, interfaces = [] } = hostOf(serverId) ?? {};
  const { ports, service } = need;
  const plain = { serverId, sources: [], isOurs: false, missing: [] };
  if (firewall === null) return { ...plain, state: "open" };
  if (!firewall || !ports) return { ...plain, state: "unknown" };

  const isOurs = firewall.opened.some((rule) => flows.some((flow) => serves(rule, need, flow)));
  const judge = (from: string, to: string, ignored?: string[]) =>
    judgeTraffic(firewall.filters, { ...ports, from, to }, adapterFor(to, interfaces), ignored);
  const served = service
    ? servedClients(
        need,
        nodes.map((node) => hostOf(node.serverId)),
      )
    : [];
  const chosen = [clients, served].find(({ length }) => length > 0);
  const wanted = flows.flatMap(({ peer, to }) => {
    const sources = peer ? [hostSubnet(peer.address)] : (chosen ?? [service?.subnet ?? []].flat());
    return sources
      .filter((from) => isSameFamily(from, to))
      .map((from) => ({ peer, from, to, state: judge(from, to).state }));
  });
  const missing = wanted
    .filter(({ state }) => state !== "open")
    .map(({ from, to }) => ({ ...ports, from, to }));
  if (!service) return { serverId, isOurs, missing, ...verdictOfPeers(wanted) };

  // A firewall that trusts only the other nodes serves no client.
  const ofCluster = networks.flatMap((each) =>
    each.role === "private" && each.subnet !== service.subnet
      ? each.subnet
      : each.interfaces.map(({ address }) => address),
  );
  const to = flows[0]?.to ?? "";
  if (served.some((from) => judge(from, to).state === "closed"))
    return { ...plain, isOurs, missing, state: "closed" };
  const verdict = judge(anywhere(to), to, [...NEVER_CLIENTS, ...ofCluster]);
  // The administrator's own limit is not widened by default.
  const isSettled = !chosen && (verdict.state === "limited" || verdict.state === "open");
  return { serverId, isOurs, missing: isSettled ? [] : missing, ...verdict };
}

/** The client networks that our rules let in on any node. A standby needs them too. */
function servedClients(need: Need, hosts: readonly ReturnType<HostOf>[]): string[] {
  const rules = hosts.flatMap((host) => {
    const { firewall, interfaces = [] } = host ?? {};
    if (!firewall) return [];
    return firewall.opened
      .filter((rule) => need.flows.some((flow) => serves(rule, need, flow)))
      .filter(
        (rule) => judgeTraffic(firewall.filters, rule, adapterFor(rule.to, interfaces)).state === "open",
      );
  });
  return [...new Set(rules.map(({ from }) => from))];
}

function verdictOfPeers(paths: readonly (Pick<Flow, "peer"> & Pick<Verdict, "state">)[]): Verdict {
  const peers = [...groupBy(paths, ({ peer }) => peer?.name).values()].map((each) =>
    each.map(({ state }) => state),
  );
  if (peers.some((states) => states.every((state) => state === "closed")))
    return { state: "closed", sources: [] };
  // A closed path beside an open one may be the path that the peer uses.
  return { state: paths.every(({ state }) => state === "open") ? "open" : "unknown", sources: [] };
}
