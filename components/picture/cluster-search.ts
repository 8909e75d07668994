import type { ClusterState } from "@/protocol/console-state";

/** With more clusters than this, dashboard and tree show one line for each. */
export const MANY_CLUSTERS = 12;

const rank: Record<ClusterState["state"], number> = {
  down: 0,
  partitioned: 1,
  unknown: 2,
  degraded: 3,
  creating: 4,
  up: 5,
};
const names = new Intl.Collator(undefined, { numeric: true });

export const worstClusterFirst = (a: ClusterState, b: ClusterState): number =>
  rank[a.state] - rank[b.state] || names.compare(a.name, b.name);

/** Words of a description that start with #, in lower case. Chinese input methods also type the full-width sign. */
export const labelsOf = (description: string): string[] => [
  ...new Set(
    description
      .toLowerCase()
      .replaceAll("＃", "#")
      .match(/(?<![\w/])#[\p{L}\p{N}_-]+/gu),
  ),
];

/** Each label with its number of clusters, by name. */
export function countLabels(clusters: readonly ClusterState[]): [label: string, count: number][] {
  const counts = new Map<string, number>();
  for (const label of clusters.flatMap(({ description }) => labelsOf(description)))
    counts.set(label, (counts.get(label) ?? 0) + 1);
  return [...counts].sort(([a], [b]) => names.compare(a, b));
}

/** Clusters with the label, and with every word of the text in a name, an address or the description. */
export function searchClusters(
  clusters: readonly ClusterState[],
  text: string,
  label: string | null,
): ClusterState[] {
  const words = text.toLowerCase().match(/\S+/g);
  return clusters.filter(({ name, description, nodes, groups }) => {
    if (label !== null && !labelsOf(description).includes(label)) return false;
    if (!words) return true;
    const services = Object.values(groups).flatMap((group) => [group.name, ...group.addresses]);
    const all = [name, description, ...Object.keys(nodes), ...services].join(" ").toLowerCase();
    return words.every((word) => all.includes(word));
  });
}
