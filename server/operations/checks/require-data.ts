import { isUpToDate } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import { type DataGap, dataGapOf } from "@/protocol/data-gap";
import { problemError, refusalError } from "@/protocol/phrase";
import type { ProblemError } from "@/protocol/problem";

/** Refuses a move to a node that lacks the group's data. */
export function requireDataOn(
  cluster: ClusterState | null,
  { group, node }: { group: string; node: string },
): void {
  const gaps = cluster?.dataGaps ?? [];
  if (dataGapOf(gaps, group, node))
    throw (
      lackOf(gaps, group, [node]) ?? problemError({ code: "disk.not-on-target", params: { group, node } })
    );
}

/** Refuses to drain the only node that has the data of one of its groups. */
export function requireDataElsewhere(cluster: ClusterState | null, node: string): void {
  if (!cluster) return;
  const others = Object.keys(cluster.nodes).filter((name) => name !== node);
  for (const { name: group, owner, kind } of Object.values(cluster.groups)) {
    // The clone that replicates a disk serves no clients.
    if (owner !== node || kind === "promotable" || others.length === 0) continue;
    if (
      others.every((other) => dataGapOf(cluster.dataGaps, group, other) || lacksCopy(cluster, group, other))
    )
      throw (
        lackOf(cluster.dataGaps, group, others) ??
        problemError({ code: "disk.only-here", params: { group, node } })
      );
  }
}

/** Waiting does not help a node whose copy is current, so the refusal names what it lacks. */
function lackOf(gaps: readonly DataGap[], group: string, nodes: readonly string[]): ProblemError | undefined {
  const reason = gaps.find((gap) => gap.isCurrent && gap.group === group && nodes.includes(gap.node))?.reason;
  return reason && refusalError(reason);
}

/** An unknown copy is not a current one (L3). For other promotable clones, the scheduler decides. */
const lacksCopy = ({ applications }: ClusterState, group: string, node: string): boolean =>
  (applications[group]?.dataSets ?? []).some(
    ({ kind, places, copies }) =>
      kind !== "promotable" &&
      places === "nodes" &&
      !copies.some((copy) => copy.place === node && isUpToDate(copy)),
  );
