import { clusterPages, consolePages } from "@/features/pages";

/** Where the reader is: one address per object. `list`s have no name. */
export type Place =
  | {
      kind: "dashboard" | "servers" | "operations" | "past-clusters" | SinglePage;
      query?: Record<string, string>;
    }
  | { kind: "server" | "operation" | "past-cluster"; id: string }
  | { kind: "cluster" | ClusterList | ClusterBranch; clusterId: string }
  | { kind: ClusterObject; clusterId: string; name: string }
  | { kind: "history"; clusterId: string; about?: HistorySubject; incident?: number }
  | ClusterPage;

export const helpPages = ["first-steps", "manual", "word-list", "api-description"] as const;
/** Pages with nothing beneath them in their address. */
const singlePages = ["settings", "audit", "people", ...consolePages, ...helpPages] as const;
type SinglePage = (typeof singlePages)[number];

/** Lines of a cluster's tree that hold other pages. */
export const clusterBranches = ["configuration", "monitoring"] as const;
export type ClusterBranch = (typeof clusterBranches)[number];

/** A feature's page in a cluster. */
interface PageAddress {
  /** The line of the tree that it is below; null: it is not in the tree. */
  branch: "cluster" | ClusterBranch | null;
  /** What follows the page's name in its address. */
  write(details: object): string;
  /** The details from the parts of the path after the page's name; null: there is no such page. */
  read(rest: readonly string[]): object | null;
}
type ClusterPageKind = keyof typeof clusterPages;
type ClusterPage = {
  [Kind in ClusterPageKind]: { kind: Kind; clusterId: string } & NonNullable<
    ReturnType<(typeof clusterPages)[Kind]["read"]>
  >;
}[ClusterPageKind];
/** A page of a feature. */
export type FeaturePage = ClusterPage | { kind: (typeof consolePages)[number] };

const pageAddresses: Record<ClusterPageKind, PageAddress> = clusterPages;
export const clusterPageKinds = Object.keys(clusterPages) as ClusterPageKind[];
const isClusterPage = (place: Place): place is ClusterPage => place.kind in clusterPages;

/** The pages of features below a line of the tree. */
export const pagesBelow = (branch: PageAddress["branch"]): ClusterPageKind[] =>
  clusterPageKinds.filter((kind) => pageAddresses[kind].branch === branch);

/** What a history is of, if not of the whole cluster. */
export interface HistorySubject {
  kind: "node" | "group" | "resource";
  name: string;
}

export const clusterLists = [
  "groups",
  "resources",
  "networks",
  "interfaces",
  "resource-types",
  "nodes",
  "fence-devices",
  "events",
  "operations-of",
] as const;
export type ClusterList = (typeof clusterLists)[number];
export type ClusterObject =
  | "group"
  | "resource"
  | "network"
  | "interface"
  | "node"
  | "resource-type"
  | "fence-device";
const listOf = {
  group: "groups",
  resource: "resources",
  network: "networks",
  interface: "interfaces",
  node: "nodes",
  "resource-type": "resource-types",
  "fence-device": "fence-devices",
} as const;
const segmentOf = (list: ClusterList | ClusterBranch) => (list === "operations-of" ? "operations" : list);

/** The address of a place. */
export function addressOf(place: Place): string {
  if ("id" in place) return `/${place.kind}s/${encodeURIComponent(place.id)}`;
  if (!("clusterId" in place))
    return (
      (place.kind === "dashboard" ? "/" : `/${place.kind}`) +
      (place.query ? `?${new URLSearchParams(place.query)}` : "")
    );
  const cluster = `/clusters/${encodeURIComponent(place.clusterId)}`;
  if (place.kind === "cluster") return cluster;
  if (place.kind === "history") {
    const { about, incident } = place;
    if (incident !== undefined) return `${cluster}/history/incidents/${incident}`;
    return `${cluster}/history${about ? `/${listOf[about.kind]}/${encodeURIComponent(about.name)}` : ""}`;
  }
  if (isClusterPage(place)) return `${cluster}/${place.kind}${pageAddresses[place.kind].write(place)}`;
  if ("name" in place) return `${cluster}/${listOf[place.kind]}/${encodeURIComponent(place.name)}`;
  return `${cluster}/${segmentOf(place.kind)}`;
}

/** The place an address means, null for none. */
export function placeOf(path: string): Place | null {
  let parts: string[];
  try {
    parts = path.split("/").filter(Boolean).map(decodeURIComponent);
  } catch {
    return null;
  }
  const [first, second, third, fourth, ...rest] = parts;
  if (first === "clusters" && second !== undefined && third === "history")
    return historyPlace(second, parts.slice(3));
  const clusterPage = clusterPageKinds.find((kind) => kind === third);
  if (first === "clusters" && second !== undefined && clusterPage) {
    const details = pageAddresses[clusterPage].read(parts.slice(3));
    return details && ({ kind: clusterPage, clusterId: second, ...details } as ClusterPage);
  }
  if (rest.length > 0) return null;
  if (first === undefined) return { kind: "dashboard" };
  const page = singlePages.find((each) => each === first);
  if (page) return second === undefined ? { kind: page } : null;
  if ((first === "servers" || first === "operations") && third === undefined) {
    if (second === undefined) return { kind: first };
    return { kind: first === "servers" ? "server" : "operation", id: second };
  }
  if (first === "past-clusters" && third === undefined)
    return second === undefined ? { kind: first } : { kind: "past-cluster", id: second };
  if (first !== "clusters" || second === undefined) return null;
  if (third === undefined) return { kind: "cluster", clusterId: second };
  const branch = clusterBranches.find((each) => each === third);
  if (branch) return fourth === undefined ? { kind: branch, clusterId: second } : null;
  const list = clusterLists.find((each) => segmentOf(each) === third);
  if (list === undefined) return null;
  if (fourth === undefined) return { kind: list, clusterId: second };
  const kind = (Object.keys(listOf) as ClusterObject[]).find((each) => listOf[each] === list);
  return kind ? { kind, clusterId: second, name: fourth } : null;
}

function historyPlace(clusterId: string, [list, name, ...rest]: string[]): Place | null {
  if (list === undefined) return { kind: "history", clusterId };
  if (name === undefined || rest.length > 0) return null;
  if (list === "incidents")
    return /^\d{1,10}$/.test(name) ? { kind: "history", clusterId, incident: Number(name) } : null;
  const kind = (["node", "group", "resource"] as const).find((each) => listOf[each] === list);
  return kind ? { kind: "history", clusterId, about: { kind, name } } : null;
}
