import { networkWatchOf } from "@/compiler/editing/network-watch";
import { applicationNames } from "@/protocol/application-service";
import type { ClusterState } from "@/protocol/console-state";
import { phrase } from "@/protocol/phrase";
import { isInSubnet } from "@/protocol/subnet";
import type { FindTrouble, Situation, Trouble } from "@/server/attention/situation";
import { isBrokenNetwork } from "@/server/clusters/network-state";

type Network = ClusterState["networks"][string];
type Interface = ClusterState["interfaces"][string];

/** The links of a node that joins need some seconds to come up. */
const LINKS_UP_WITHIN_MS = 30_000;
/** A group that can leave a node has begun to stop by then. */
const LEAVES_WITHIN_MS = 10_000;

export const networkDown: FindTrouble = (situation) =>
  brokenNetworks(situation).map((network) => troubleOf(network, situation));

export const brokenNetworks = (situation: Situation): Network[] =>
  situation.cluster.state === "partitioned"
    ? []
    : Object.values(situation.cluster.networks)
        .filter(isBrokenNetwork)
        .filter(({ since }) => !cameWithJoin(since, situation));

const isLost = ({ state }: Interface) => state === "failed" || state === "path-lost";

/** The node's agent is silent, and the node has lost a network: most likely the one to the console. */
export const isCutOff = (node: string, { nodes, interfaces }: Situation["cluster"]): boolean =>
  nodes[node]?.agent === "silent" &&
  Object.values(interfaces).some((each) => each.node === node && isLost(each));

export const hasLostNetworkOf = (
  address: string,
  node: string,
  { networks, interfaces }: Situation["cluster"],
): boolean =>
  Object.values(interfaces).some(
    (each) => each.node === node && isLost(each) && isInSubnet(address, networks[each.network]?.subnet ?? ""),
  );

function troubleOf(network: Network, situation: Situation): Trouble {
  const { cluster } = situation;
  const { name, reason, since } = network;
  const interfaces = Object.values(cluster.interfaces).filter(
    (each) => each.network === name && each.state !== "unavailable",
  );
  const lost = interfaces.filter(isLost);
  const staying = lost.flatMap((each) =>
    groupsStayingOn(each, network, lost.length === interfaces.length, situation),
  );
  // If no node gets an answer to its pings, the target itself may be at fault.
  const isOutage = staying.length > 0 && !interfaces.every(({ state }) => state === "path-lost");
  const carriers = Object.values(cluster.networks).filter(
    ({ links }) =>
      links.some(({ state }) => state === "connected") && !links.some(({ state }) => state === "broken"),
  );
  const faults = lost.length > 0 ? lost.map((each) => each.reason) : [reason];
  const applicationOf = applicationNames(cluster.applications);
  return {
    kind: "network-down",
    level: isOutage ? "down" : "at-risk",
    about: { kind: "network", name },
    since,
    phrase:
      lost.length > 0
        ? phrase("attention.network-lost", { network: name, nodes: lost.map(({ node }) => node).join(", ") })
        : phrase("attention.network-down", { network: name }),
    causes: [
      ...staying.map(({ why }) => why),
      ...new Map(faults.flatMap((fault) => (fault ? [[fault.fallback, fault] as const] : []))).values(),
      ...(network.links.some(({ state }) => state === "broken") && carriers.length > 0
        ? [
            phrase("attention.heartbeat-continues", {
              networks: carriers.map((each) => each.name).join(", "),
            }),
          ]
        : []),
    ],
    remedies: [{ do: "show", kind: "network", name }],
    ...(isOutage && {
      applications: [...new Set(staying.flatMap(({ group }) => applicationOf.get(group) ?? []))],
    }),
  };
}

/** The groups that still run on a node that has lost the network of their addresses, each with the reason. */
function groupsStayingOn(
  { node, since, heldGroups = [] }: Interface,
  network: Network,
  isLostEverywhere: boolean,
  { cluster, definition, now }: Situation,
) {
  if (since !== null && now - since < LEAVES_WITHIN_MS) return [];
  const codeOf = (group: string) => {
    if (isLostEverywhere) return "attention.stays-all-lost";
    if (!networkWatchOf(definition, group).includes(network.name)) return "attention.stays-unwatched";
    return heldGroups.includes(group) ? "attention.stays-for-data" : "attention.stays-no-standby";
  };
  return Object.values(cluster.groups)
    .filter(
      ({ kind, owner, state }) =>
        (kind === "group" || kind === "single") && owner === node && state === "online",
    )
    .filter(({ addresses }) => addresses.some((address) => isInSubnet(address, network.subnet)))
    .map(({ name: group }) => ({ group, why: phrase(codeOf(group), { group, node }) }));
}

const cameWithJoin = (downSince: number | null, { cluster, now }: Situation): boolean =>
  Object.values(cluster.nodes).some(
    ({ state, since }) =>
      state === "joining" && since !== null && now - since < LINKS_UP_WITHIN_MS && (downSince ?? 0) >= since,
  );
