import { type ClusterBranch, type Place, pagesBelow } from "@/components/place/place";
import { consolePages } from "@/features/pages";

/** A line of the tree whose own page only leads to the pages below it. */
export type Branch = { kind: "settings" } | { kind: ClusterBranch; clusterId: string };

export const isBranch = (place: Place): place is Place & Branch =>
  place.kind === "settings" || place.kind === "configuration" || place.kind === "monitoring";

const ownPages = {
  configuration: ["networks", "interfaces", "fence-devices", "resource-types"],
  monitoring: ["events", "history", "operations-of"],
} as const;

export function pagesOf(branch: Branch): Place[] {
  if (branch.kind === "settings")
    return (["people", ...consolePages, "audit", "past-clusters"] as const).map((kind) => ({ kind }));
  const { clusterId } = branch;
  return [...ownPages[branch.kind], ...pagesBelow(branch.kind)].map((kind) => ({ kind, clusterId }));
}
