import type { lists } from "@/components/i18n/en/lists";
import { labelsOf, MANY_CLUSTERS } from "@/components/picture/cluster-search";
import { type Branch, isBranch, pagesOf } from "@/components/place/branches";
import { addressOf, type Place, pagesBelow } from "@/components/place/place";
import { allApplications } from "@/protocol/application-health";
import { type ConsoleState, serverName } from "@/protocol/console-state";

/** One line of the tree; ids are addresses, so that a line stays itself while the state changes. */
export interface TreeItem {
  place: Place | null;
  children: string[];
  /** Closed at first, whatever its kind. */
  isFolded?: boolean;
  /** Found by the filter besides its name. */
  labels?: string[];
}
export const TREE_ROOT = "root";
const names = new Intl.Collator(undefined, { numeric: true });
const byName = (a: { name: string }, b: { name: string }) => names.compare(a.name, b.name);

export type Tree = ReadonlyMap<string, TreeItem>;

/**
 * Reads the classic tree out of the state: clusters with applications, resources, configuration and nodes; then servers.
 * It is the same tree until an object comes or goes, so that 10,000 groups are not sorted at every patch.
 */
export function treeReader(): (state: ConsoleState) => Tree {
  let last: { shape: string[]; tree: Tree } | null = null;
  return (state) => {
    const shape = shapeOf(state);
    if (last && sameTexts(last.shape, shape)) return last.tree;
    last = { shape, tree: treeOf(state) };
    return last.tree;
  };
}

/** Everything that lines and their order depend on. */
function shapeOf(state: ConsoleState): string[] {
  return Object.values(state.clusters).flatMap((cluster) => [
    cluster.id,
    cluster.name,
    cluster.description,
    ...Object.keys(cluster.nodes),
    "/",
    ...Object.values(cluster.networks).map(({ name, priority }) => `${priority} ${name}`),
    "/",
    ...Object.keys(cluster.groups),
    "/",
    ...Object.values(cluster.applications).flatMap(({ groups }) =>
      groups.length > 1 ? [...groups, "/"] : [],
    ),
    ...Object.keys(cluster.fencing.devices),
  ]);
}
const sameTexts = (a: string[], b: string[]) =>
  a.length === b.length && a.every((text, index) => text === b[index]);

function treeOf(state: ConsoleState): Tree {
  const items = new Map<string, TreeItem>();
  const add = (place: Place, children: string[] = [], more: Partial<TreeItem> = {}): string => {
    const id = addressOf(place);
    items.set(id, { place, children, ...more });
    return id;
  };
  const addBranch = (branch: Branch, objects: Partial<Record<Place["kind"], string[]>> = {}) =>
    add(
      branch,
      pagesOf(branch).map((page) => add(page, objects[page.kind])),
    );
  const tops = [add({ kind: "dashboard" })];
  const areMany = Object.keys(state.clusters).length > MANY_CLUSTERS;
  for (const cluster of Object.values(state.clusters).sort(byName)) {
    const clusterId = cluster.id;
    const groups = allApplications(cluster)
      .sort(byName)
      .map(({ name, groups: [, ...parts] }) =>
        add(
          { kind: "group", clusterId, name },
          parts.map((part) => add({ kind: "group", clusterId, name: part })),
        ),
      );
    const networks = Object.values(cluster.networks)
      .sort((a, b) => a.priority - b.priority)
      .map(({ name }) => add({ kind: "network", clusterId, name }));
    const nodes = Object.values(cluster.nodes)
      .sort(byName)
      .map(({ name }) => add({ kind: "node", clusterId, name }));
    const devices = Object.values(cluster.fencing.devices)
      .sort(byName)
      .map(({ name }) => add({ kind: "fence-device", clusterId, name }));
    const objects = { networks, "fence-devices": devices };
    tops.push(
      add(
        { kind: "cluster", clusterId },
        [
          add({ kind: "groups", clusterId }, groups),
          add({ kind: "resources", clusterId }),
          ...pagesBelow("cluster").map((kind) => add({ kind, clusterId })),
          addBranch({ kind: "configuration", clusterId }, objects),
          add({ kind: "nodes", clusterId }, nodes),
          addBranch({ kind: "monitoring", clusterId }),
        ],
        { isFolded: areMany, labels: labelsOf(cluster.description) },
      ),
    );
  }
  // Below hundreds of clusters these would be hard to reach.
  tops.splice(
    areMany ? 1 : tops.length,
    0,
    add({ kind: "servers" }),
    add({ kind: "operations" }),
    addBranch({ kind: "settings" }),
  );
  items.set(TREE_ROOT, { place: null, children: tops });
  return items;
}

/** The lines whose names hold a text, with what leads to them; how many hold it. */
export function filterTree(
  tree: Tree,
  text: string,
  label: (place: Place) => string,
): { tree: Tree; found: number } {
  const wanted = text.trim().toLocaleLowerCase();
  const kept = new Map<string, TreeItem>();
  let found = 0;
  const keep = (id: string): boolean => {
    const item = tree.get(id);
    if (!item) return false;
    const children = item.children.filter(keep);
    const holds =
      item.place !== null &&
      [label(item.place), ...(item.labels ?? [])].some((name) => name.toLocaleLowerCase().includes(wanted));
    if (holds) found += 1;
    if (!holds && children.length === 0 && id !== TREE_ROOT) return false;
    kept.set(id, { ...item, children });
    return true;
  };
  keep(TREE_ROOT);
  return { tree: kept, found };
}

/** Which lines someone opened or closed against how the tree comes. */
export interface Folds {
  opened: readonly string[];
  closed: readonly string[];
}
const openAtFirst = ["cluster", "groups", "nodes"];
const comesOpen = (item: TreeItem) => !item.isFolded && openAtFirst.includes(item.place?.kind ?? "");

/** The lines that stand open. */
export function openLines(tree: Tree, folds: Folds): string[] {
  const [opened, closed] = [new Set(folds.opened), new Set(folds.closed)];
  return [...tree]
    .filter(([id, item]) => item.children.length > 0 && (comesOpen(item) ? !closed.has(id) : opened.has(id)))
    .map(([id]) => id);
}

/** The folds after `open` are the lines that stand open. Of lines that are not in the tree now nothing is forgotten. */
export function foldsAfter(tree: Tree, folds: Folds, open: readonly string[]): Folds {
  const isOpen = new Set(open);
  const folders = [...tree].filter(([, item]) => item.children.length > 0);
  const gone = (id: string) => (tree.get(id)?.children.length ?? 0) === 0;
  const changed = (kind: boolean) =>
    folders.filter(([id, item]) => comesOpen(item) !== kind && isOpen.has(id) === kind).map(([id]) => id);
  return {
    opened: [...folds.opened.filter(gone), ...changed(true)],
    closed: [...folds.closed.filter(gone), ...changed(false)],
  };
}

/** The branch, and the list in it, that must be open to show a line. Other folds are left as the user made them. */
export function branchesAbove(tree: Tree, line: string): string[] {
  for (const [id, { place, children }] of tree) {
    if (!place || !isBranch(place)) continue;
    if (children.includes(line)) return [id];
    const list = children.find((child) => tree.get(child)?.children.includes(line));
    if (list) return [id, list];
  }
  return [];
}

/** What a place is called. `title` gives the words of lists. */
export function nameOf(
  place: Place | null,
  state: ConsoleState | null,
  title: (key: keyof typeof lists.titles) => string,
): string {
  if (!place) return "";
  if ("name" in place) return place.name;
  if (place.kind === "server") {
    const server = state?.servers[place.id];
    return server ? serverName(server) : place.id;
  }
  if (place.kind === "past-cluster") return title("past-clusters");
  if (place.kind === "operation") return title("operations");
  if (place.kind === "operations-of") return title("operations");
  if (place.kind === "cluster") return state?.clusters[place.clusterId]?.name ?? place.clusterId;
  return title(place.kind);
}
