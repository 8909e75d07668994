import { nodesWithoutCopy } from "@/features/replicated-disks/compiler/follow-nodes";
import type { DrbdResource } from "@/features/replicated-disks/model/drbd-resources";
import type { DrbdVolume } from "@/features/replicated-disks/protocol";
import type { CopySetup } from "@/features/replicated-disks/protocol-upkeep";
import { isInstanceOf } from "@/protocol/clone-instance";
import type { Definition } from "@/protocol/definition";
import type { Evidence } from "@/server/clusters/evidence";

/** What is known of one volume of a replicated disk on one node. */
export interface Place {
  node: string;
  isPresent: boolean;
  /** Missing: DRBD does not run there, or the agent is silent. */
  volume: DrbdVolume | undefined;
  setup: CopySetup | undefined;
  /** `never`: it has no copy. `failed`: the disk below its copy has failed or is missing. null: neither is known. */
  lacks: "never" | "failed" | null;
  /** Pacemaker could not start DRBD there. */
  cannotStart: boolean;
  /** By DRBD's word, or by Pacemaker's if the agent is silent. */
  isInUse: boolean;
  /** By Pacemaker's word. */
  isPromoted: boolean;
  /** The handler's constraint names it. */
  isNamed: boolean;
  /** The handler's constraint forbids its use. null: no agent reports it, or a disk of other tools may have no handler. */
  isBarred: boolean | null;
}

/** In a split brain, two copies can be in use. The one that the cluster uses comes first. */
export const usersAmong = (places: readonly Place[]): Place[] =>
  places.filter(({ isInUse }) => isInUse).toSorted((a, b) => Number(b.isPromoted) - Number(a.isPromoted));

/** The disk below does not answer. */
export const failedStates = ["Diskless", "Failed", "Detaching"];

export function placesOf(
  definition: Definition,
  { nodes, chosen }: Evidence,
  { name, drbd, clone }: DrbdResource,
  number: number,
): Place[] {
  const reported = nodes.map(({ host, view, definition: { name: node } }) => ({
    node,
    host,
    isInCluster: Boolean(view?.pacemaker),
    volume: host?.drbd?.find(({ resource, volume }) => resource === drbd && volume === number),
    copy: host?.drbdCopies?.find(({ resource }) => resource === drbd),
  }));
  // The CIB of a stopped node may be old.
  const informed = reported.filter(({ isInCluster, copy }) => isInCluster && copy);
  const allowedOn = (informed.find(({ node }) => node === chosen?.node) ?? informed[0])?.copy?.allowedOn;
  const isMadeHere = reported.some(({ volume, copy }) => volume?.setup ?? copy?.setup);
  const banned = nodesWithoutCopy(definition, clone);
  const pacemaker = chosen?.pacemaker;
  const isPromotedOn = (node: string) =>
    pacemaker?.nodes.some((each) => each.name === node && each.online && !each.unclean) &&
    pacemaker.resources.some(
      (each) => isInstanceOf(each.name, name) && each.role === "promoted" && each.nodes.includes(node),
    );
  return reported.map(({ node, host, volume, copy }) => {
    const setup = volume?.setup ?? copy?.setup;
    const hasFailed = volume ? failedStates.includes(volume.disk) : setup?.deviceBytes === null;
    const hasNone = !volume && (banned.includes(node) || (isMadeHere && copy !== undefined && !setup));
    const isPromoted = Boolean(isPromotedOn(node));
    const is = (other: string | undefined) => other?.toLowerCase() === allowedOn?.toLowerCase();
    return {
      node,
      isPresent: host !== null,
      volume,
      setup,
      lacks: hasNone ? "never" : hasFailed ? "failed" : null,
      cannotStart: (pacemaker?.failures ?? []).some(
        (each) => isInstanceOf(each.resource, name) && each.node === node && each.operation === "start",
      ),
      isInUse: volume ? volume.role === "Primary" : host === null && isPromoted,
      isPromoted,
      // Without the console's wrapper, the handler writes the host name.
      isNamed: Boolean(allowedOn) && (is(node) || is(host?.hostname)),
      isBarred: allowedOn ? !is(node) : allowedOn === null && isMadeHere ? false : null,
    };
  });
}
