import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition, NetworkDefinition } from "@/protocol/definition";
import { type PhraseCode, phrase, phraseOf } from "@/protocol/phrase";
import { isSameAddress } from "@/protocol/subnet";
import { decidedIn } from "@/server/clusters/decided";
import type { Evidence, NodeEvidence } from "@/server/clusters/evidence";
import type { Judged } from "@/server/clusters/node-state";

type InterfaceStateName = ClusterState["interfaces"][string]["state"];
type NetworkStateName = ClusterState["networks"][string]["state"];
type NodeStates = Record<string, Judged<NodeState["state"]>>;
export type JudgedInterface = Judged<InterfaceStateName> & { node: string };

const outOfUse = new Set<NodeState["state"]>(["down", "fencing"]);

/** One interface: first what its own kernel says (adapter, carrier, address), then what knet reaches from it, then its path. */
export function interfaceState(
  entry: NetworkDefinition["interfaces"][number],
  network: NetworkDefinition,
  definition: Definition,
  evidence: Evidence,
  nodes: NodeStates,
): JudgedInterface {
  const judged = (state: InterfaceStateName, why: JudgedInterface["reason"] = null) => ({
    node: entry.node,
    state,
    reason: why,
  });
  const own = evidence.nodes.find(({ definition: { name } }) => name === entry.node);
  if (outOfUse.has(nodes[entry.node]?.state ?? "unknown"))
    return judged("unavailable", phrase("reason.node-down"));
  if (!own?.live || !own.host) {
    const loss = lossSeenByPeers(entry.node, network, definition, evidence);
    if (loss) return judged("failed", loss);
    // If a lost network explains the silence, the peers vouch for the other networks.
    const isCutOff = definition.networks.some((other) =>
      lossSeenByPeers(entry.node, other, definition, evidence),
    );
    if (
      isCutOff &&
      evidence.nodes.some(({ definition: { name } }) =>
        linkOf(name, entry.node, network, definition, evidence),
      )
    )
      return judged("up");
    return judged("unknown", own?.refusal ?? phrase("reason.agent-silent", { node: entry.node }));
  }
  const fault = ownFault(entry, own.host);
  if (fault) return judged("failed", fault);
  const seen = linkPeers(own, network, definition);
  if (seen === "missing") return judged("failed", phrase("reason.link-missing", { node: entry.node }));
  const path = pathState(entry.node, network, definition, evidence);
  if (path?.state !== "lost" && isLostSinceReport(own, network, evidence))
    return judged("failed", phrase("reason.network-lost", { node: entry.node }));
  const well = path?.state === "lost" ? judged("path-lost", path.reason) : judged("up");
  const inUse = seen?.filter(({ name }) => !outOfUse.has(nodes[name]?.state ?? "unknown"));
  if (!inUse) return well;
  // An interface that is broken at the other end says nothing of this one.
  const peers = inUse.filter(({ name }) => !isBroken(name, network, definition, evidence));
  const lost = peers.filter(({ connected }) => connected === false).map(({ name }) => name);
  const unheard = peers.filter(({ connected }) => connected === null).map(({ name }) => name);
  if (lost.length === 0) {
    return unheard.length === 0
      ? well
      : judged("unknown", phrase("reason.link-unknown", { node: entry.node, nodes: unheard.join(", ") }));
  }
  // A node that has crashed loses its links before it is declared down, and cannot confirm that.
  if (!lost.some((peer) => linkOf(peer, entry.node, network, definition, evidence) === false))
    return judged("unknown", phrase("reason.cannot-reach", { nodes: lost.join(", ") }));
  // With one peer only, its own interface may be the broken one: then this one is merely unreachable.
  if (lost.length === peers.length && peers.length > 1)
    return judged("failed", phrase("reason.reaches-nobody"));
  return judged("unreachable", phrase("reason.cannot-reach", { nodes: lost.join(", ") }));
}

/** Whether the network goes on beyond a node's interface, by that node's own word; null: nothing is to be pinged there. */
export function pathState(
  node: string,
  network: NetworkDefinition,
  definition: Definition,
  evidence: Evidence,
): ClusterState["interfaces"][string]["path"] {
  const own = evidence.nodes.find(({ definition: { name } }) => name === node);
  const told = own?.live ? own.view?.pacemaker?.paths?.find(({ subnet }) => subnet === network.subnet) : null;
  // Without targets, a node pings its gateway.
  const path = [decidedIn(definition).paths.get(network.name), told].find((each) => each?.targets.length);
  if (!path) return null;
  const { targets, patienceSeconds } = path;
  const as = (state: "here" | "lost" | "unknown", code: PhraseCode | null): ReturnType<typeof pathState> => ({
    targets,
    patienceSeconds,
    state,
    reason: code && phraseOf(code, { node, targets: targets.join(", "), seconds: patienceSeconds }),
    since: told?.since ?? null,
  });
  switch (told?.state) {
    case "here":
      return as("here", null);
    case "lost":
      return as("lost", "reason.path-lost");
    case "asking":
      return as("unknown", "reason.path-asking");
    case "unable":
      return as("unknown", "reason.path-unable");
    case undefined:
      return as("unknown", "reason.path-untold");
  }
}

/** What is wrong with an interface by its own kernel's word; null: nothing. */
function ownFault(
  { adapter, address }: NetworkDefinition["interfaces"][number],
  host: NonNullable<NodeEvidence["host"]>,
): JudgedInterface["reason"] {
  const there = host.interfaces.find(({ name }) => name === adapter);
  if (!there) return phrase("reason.no-adapter", { adapter });
  if (!there.up) return phrase("reason.adapter-down", { adapter });
  if (!there.carrier) return phrase("reason.no-carrier", { adapter });
  const has = there.addresses.some((each) => isSameAddress(each.address, address));
  return has ? null : phrase("reason.address-missing", { adapter, address });
}

const markIn = (view: NodeEvidence["view"], node: string, { subnet }: NetworkDefinition) =>
  view?.pacemaker?.lostNetworks?.find((each) => each.node === node && each.subnet === subnet);

/** The groups that stay on a node without this network, because their data cannot follow. */
export const heldGroups = (node: string, network: NetworkDefinition, { chosen }: Evidence): string[] =>
  markIn(chosen, node, network)?.held ?? [];

/**
 * A node that loses its network to the console cannot report that. It marks the loss in the CIB, where its peers see it. The mark
 * outlasts the loss by seconds: if the node's own view has it too, its own report is current.
 */
const isLostSinceReport = (
  { definition: { name }, view }: NodeEvidence,
  network: NetworkDefinition,
  { chosen }: Evidence,
) => markIn(chosen, name, network) !== undefined && markIn(view, name, network) === undefined;

/** Of a node whose agent is silent: it has marked the network as lost, or all its peers reach it only over other networks. */
function lossSeenByPeers(
  node: string,
  network: NetworkDefinition,
  definition: Definition,
  evidence: Evidence,
): JudgedInterface["reason"] {
  if (markIn(evidence.chosen, node, network)) return phrase("reason.network-lost", { node });
  const peers = evidence.nodes
    .filter(
      ({ live, definition: { name } }) => live && name !== node && !hasOwnFault(name, network, evidence),
    )
    .map(
      ({ definition: { name } }) =>
        (over: NetworkDefinition) =>
          linkOf(name, node, over, definition, evidence),
    );
  const isCutOff =
    peers.length > 0 &&
    peers.every((link) => link(network) === false && definition.networks.some((other) => link(other)));
  return isCutOff ? phrase("reason.unreached", { node }) : null;
}

function hasOwnFault(node: string, network: NetworkDefinition, evidence: Evidence): boolean {
  const entry = network.interfaces.find((each) => each.node === node);
  const own = evidence.nodes.find(({ definition: { name } }) => name === node);
  return Boolean(entry && own?.live && own.host && ownFault(entry, own.host));
}

function isBroken(
  node: string,
  network: NetworkDefinition,
  definition: Definition,
  evidence: Evidence,
): boolean {
  const own = evidence.nodes.find(({ definition: { name } }) => name === node);
  return own?.live
    ? hasOwnFault(node, network, evidence) || isLostSinceReport(own, network, evidence)
    : lossSeenByPeers(node, network, definition, evidence) !== null;
}

/** Whether a node's Corosync reaches another one on a network; null: it does not say. */
function linkOf(
  from: string,
  to: string,
  network: NetworkDefinition,
  definition: Definition,
  evidence: Evidence,
): boolean | null {
  const own = evidence.nodes.find(({ definition: { name } }) => name === from);
  const peers = own?.live ? linkPeers(own, network, definition) : null;
  return peers === "missing" ? false : (peers?.find(({ name }) => name === to)?.connected ?? null);
}

/**
 * The other nodes as knet sees them from this node on this network (connected null: it says nothing of that node); null
 * where it does not use the network or does not run, "missing" where it should use it and has no such link.
 */
function linkPeers(own: NodeEvidence, network: NetworkDefinition, definition: Definition) {
  const number = decidedIn(definition).linkNumbers.get(network.name);
  const membership = own.view?.membership;
  if (number === undefined || !membership) return null;
  const link = membership.links.find((each) => each.link === number);
  if (!link) return "missing";
  return definition.nodes
    .filter(({ name }) => name !== own.definition.name)
    .map(({ name, nodeId }) => ({
      name,
      connected: link.peers.find((peer) => peer.nodeId === nodeId)?.connected ?? null,
    }));
}

/** The matrix of a network's links: what each node itself says of each other one. */
export function linkMatrix(
  network: NetworkDefinition,
  definition: Definition,
  evidence: Evidence,
  nodes: NodeStates,
): ClusterState["networks"][string]["links"] {
  const number = decidedIn(definition).linkNumbers.get(network.name);
  if (number === undefined) return [];
  const isOut = (name: string) => outOfUse.has(nodes[name]?.state ?? "unknown");
  return evidence.nodes.flatMap((own) => {
    const from = own.definition.name;
    return definition.nodes
      .filter(({ name }) => name !== from)
      .map(({ name: to }) => {
        const connected = linkOf(from, to, network, definition, evidence);
        const said = connected === null ? "unknown" : connected ? "connected" : "broken";
        return {
          from,
          to,
          state: isOut(from) || isOut(to) ? ("unavailable" as const) : said,
          roundTrip: own.live ? roundTripOf(own, number, definition, to) : null,
        };
      });
  });
}

function roundTripOf(own: NodeEvidence, link: number, { nodes }: Definition, to: string) {
  const nodeId = nodes.find(({ name }) => name === to)?.nodeId;
  const found = own.view?.fitness?.roundTrips.find((each) => each.link === link && each.nodeId === nodeId);
  return found ? { ms: found.ms, at: found.at } : null;
}

export const isBrokenNetwork = ({ state }: { state: NetworkStateName }): boolean =>
  state === "down" || state === "partitioned" || state === "path-lost";

/** A network from its interfaces: up only when each is, apart from those of nodes that are down. */
export function networkState(
  network: NetworkDefinition,
  interfaces: JudgedInterface[],
): Judged<NetworkStateName> {
  if (!network.enabled) return { state: "disabled", reason: null };
  const usable = interfaces.filter(({ state }) => state !== "unavailable");
  if (usable.length === 0) {
    return interfaces.length > 0
      ? { state: "unavailable", reason: phrase("reason.node-down") }
      : { state: "unknown", reason: null };
  }
  const bad = usable.filter(({ state }) => state === "failed" || state === "unreachable");
  const failed = bad.filter(({ state }) => state === "failed");
  // The others merely miss an interface that has failed.
  const why = phrase("reason.interfaces", {
    nodes: (failed.length > 0 ? failed : bad).map(({ node }) => node).join(", "),
  });
  const up = usable.filter(({ state }) => state === "up" || state === "path-lost");
  const unreachable = bad.filter(({ state }) => state === "unreachable");
  const unknown = usable.find(({ state }) => state === "unknown");
  const lost = usable.filter(({ state }) => state === "path-lost");
  if (bad.length > 0) {
    // Where one interface alone is well, nobody is left that it could talk to.
    if (up.length > 1 || unreachable.length > 1) return { state: "partitioned", reason: why };
    return unknown && failed.length === 0
      ? { state: "unknown", reason: why }
      : { state: "down", reason: why };
  }
  if (lost.length > 0) {
    const nodes = lost.map(({ node }) => node).join(", ");
    return { state: "path-lost", reason: phrase("reason.path-lost-on", { nodes }) };
  }
  if (unknown) return { state: "unknown", reason: unknown.reason };
  return { state: "up", reason: null };
}
