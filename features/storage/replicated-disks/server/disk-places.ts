import { nodesWithoutCopy } from "@/features/storage/replicated-disks/compiler/follow-nodes";
import type { DrbdResource } from "@/features/storage/replicated-disks/model/drbd-resources";
import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";
import type { CopySetup } from "@/features/storage/replicated-disks/protocol-upkeep";
import type { DataCopy } from "@/protocol/application";
import { isInstanceOf } from "@/protocol/clone-instance";
import type { Definition } from "@/protocol/definition";
import type { Evidence } from "@/server/clusters/evidence";

/** What is known of one volume of a replicated disk on one node. */
export interface Place {
  node: string;
  /** By which DRBD 9 names it as a peer. */
  hostname: string;
  isPresent: boolean;
  /** Missing: DRBD does not run there, or the agent is silent. */
  volume: DrbdVolume | undefined;
  setup: CopySetup | undefined;
  /** `never`: it has no copy. `failed`: the disk below its copy has failed or is missing. null: neither is known. */
  lacks: "never" | "failed" | null;
  /** Pacemaker could not start DRBD there. */
  cannotStart: boolean;
  /** By DRBD's word, or by Pacemaker's if the agent is silent. A lost node may write until it is fenced. */
  isInUse: boolean;
  /** `failed`: its node is lost, or it became primary behind Pacemaker's back. Pacemaker calls both promoted. */
  promotion: keyof typeof promotionRank;
  /** The handler's constraint names it. */
  isNamed: boolean;
  /** The handler's constraint forbids its use. null: no agent reports it, or a disk of other tools may have no handler. */
  isBarred: boolean | null;
}

const promotionRank = { none: 0, failed: 1, healthy: 2 };

/** In a split brain, two copies can be in use. The one that the cluster uses comes first. */
export const usersAmong = (places: readonly Place[]): Place[] =>
  places
    .filter(({ isInUse }) => isInUse)
    .toSorted((a, b) => promotionRank[b.promotion] - promotionRank[a.promotion]);

export type Peer = DrbdVolume["peers"][number];

/** What a copy knows of another one. DRBD 8.4 does not name its only peer. */
export function peerAt(
  { hostname }: Pick<Place, "hostname">,
  volume: DrbdVolume | undefined,
): Peer | undefined {
  const shortName = (name = "") => name.toLowerCase().split(".")[0];
  const peers = volume?.peers ?? [];
  const isNamed = peers.length > 1 && peers.every((peer) => peer.hostname);
  return isNamed
    ? peers.find((peer) => shortName(peer.hostname) === shortName(hostname))
    : (peers.find(({ connection }) => connection === "Connected") ?? peers[0]);
}

/** The disk below does not answer. */
export const failedStates = ["Diskless", "Failed", "Detaching"];

/** DRBD's word for a volume without disk and connection. Every start and stop passes through this state. */
const isUnconfigured = ({ role, disk, peers, isClient }: DrbdVolume): boolean =>
  !isClient &&
  role === "Secondary" &&
  disk === "Diskless" &&
  peers.every(({ connection }) => connection === "StandAlone");

/** `previous`: the last conclusion about the copies. */
export function placesOf(
  definition: Definition,
  { nodes, chosen, overdue }: Evidence,
  { name, drbd, clone }: DrbdResource,
  number: number,
  previous: readonly DataCopy[],
): Place[] {
  const reported = nodes.map(({ host, view, definition: { name: node } }) => ({
    node,
    host,
    isInCluster: Boolean(view?.pacemaker),
    volume: host?.drbd?.find(
      (each) => each.resource === drbd && each.volume === number && !isUnconfigured(each),
    ),
    copy: host?.drbdCopies?.find(({ resource }) => resource === drbd),
  }));
  // The CIB of a stopped node may be old.
  const informed = reported.filter(({ isInCluster, copy }) => isInCluster && copy);
  const { allowedOn, alsoAllowedOn = [] } =
    (informed.find(({ node }) => node === chosen?.node) ?? informed[0])?.copy ?? {};
  const isMadeHere = reported.some(({ volume, copy }) => volume?.setup ?? copy?.setup);
  const banned = nodesWithoutCopy(definition, clone);
  const pacemaker = chosen?.pacemaker;
  const promotionOn = (node: string): Place["promotion"] => {
    const member = pacemaker?.nodes.find((each) => each.name === node);
    if (!member?.online && !member?.unclean) return "none";
    const instance = pacemaker?.resources.find(
      (each) => isInstanceOf(each.name, name) && each.role === "promoted" && each.nodes.includes(node),
    );
    return instance ? (instance.failed || member.unclean ? "failed" : "healthy") : "none";
  };
  // Without Pacemaker's view, nothing shows that a silent user was fenced (L3).
  const lastUser =
    overdue && !reported.some(({ volume }) => volume?.role === "Primary")
      ? previous.find(({ evidence }) => evidence?.code === "evidence.disk-in-use")?.place
      : undefined;
  return reported.map(({ node, host, volume, copy }) => {
    const setup = volume?.setup ?? copy?.setup;
    const hasFailed = volume ? failedStates.includes(volume.disk) : setup?.deviceBytes === null;
    const hasNone = !volume && (banned.includes(node) || (isMadeHere && copy !== undefined && !setup));
    const hostname = host?.hostname ?? node;
    const isClient = volume
      ? volume.isClient
      : reported.some((other) => peerAt({ hostname }, other.volume)?.isClient);
    const promotion = promotionOn(node);
    const is = (other: string | undefined) =>
      [allowedOn, ...alsoAllowedOn].some((each) => other?.toLowerCase() === each?.toLowerCase());
    return {
      node,
      hostname,
      isPresent: host !== null,
      volume,
      setup,
      lacks: hasNone || isClient ? "never" : hasFailed ? "failed" : null,
      cannotStart: (pacemaker?.failures ?? []).some(
        (each) => isInstanceOf(each.resource, name) && each.node === node && each.operation === "start",
      ),
      isInUse: volume
        ? volume.role === "Primary"
        : host === null && (promotion !== "none" || node === lastUser),
      promotion,
      // Without the console's wrapper, the handler writes the host name.
      isNamed: Boolean(allowedOn) && (is(node) || is(host?.hostname)),
      isBarred: allowedOn ? !is(node) : allowedOn === null && isMadeHere ? false : null,
    };
  });
}
