import type { Place } from "@/components/place/place";
import { verbTable } from "@/components/verb-table/verbs";
import type { BarMenu, MenuName, SubmenuId } from "@/components/verbs/menu-names";
import { applies, inCluster, type MenuSpot, type Verb, type VerbId } from "@/components/verbs/verb";
import { targetOf } from "@/components/verbs/verb-target";
import type { ConsoleState } from "@/protocol/console-state";

/** Lines in a menu at most, so that people read them all. The rest is in submenus. */
export const MOST_LINES = 12;

/** A line of a menu: a verb, or a submenu of verbs. */
export type MenuLine = VerbId | { submenu: SubmenuId; verbs: readonly VerbId[] };
/** Lines in sections; a rule is drawn between them. */
export type MenuShape = readonly (readonly MenuLine[])[];

const submenu = (id: SubmenuId, ...verbs: VerbId[]) => ({ submenu: id, verbs });
const maintenance = ["begin-maintenance", "end-maintenance"] as const;

/**
 * The menu of an object, by its kind. A verb for this kind that is not named here goes into the submenu of its section. The
 * cluster's menu has only those that are named, because almost every verb can act on a cluster.
 */
const objectMenus: Partial<Record<Place["kind"], MenuShape>> = {
  cluster: [
    [
      submenu(
        "new",
        "new-application",
        "new-group",
        "new-resource",
        "add-node",
        "new-network",
        "new-fence-device",
      ),
    ],
    ["start-cluster", "stop-cluster", ...maintenance],
    [
      "validate",
      submenu(
        "settings",
        "configure-quorum",
        "detection-timing",
        "switch-fencing",
        "approval",
        "replace-key",
      ),
      submenu("updates", "update-agents"),
      submenu("definition", "revisions", "what-if", "configuration"),
      submenu("more", "clean-all", "rename", "release-cluster", "destroy-cluster"),
    ],
    ["properties"],
  ],
  group: [
    ["bring-online", "take-offline", "move-group"],
    maintenance,
    ["why", submenu("show", "history"), submenu("more", "new-resource")],
    [submenu("settings", "rename"), "delete", "properties"],
  ],
  resource: [
    ["bring-online", "take-offline", "clean"],
    maintenance,
    ["why", submenu("show", "history"), submenu("more")],
    ["rename", "delete", "properties"],
  ],
  node: [
    ["pause", "drain", "resume"],
    maintenance,
    ["start-service", "stop-service", "confirm-off"],
    [submenu("show", "history"), submenu("more")],
    ["properties"],
  ],
  network: [["new-network"], [submenu("more")], ["rename", "delete", "properties"]],
  "fence-device": [
    ["test-fence-device", "switch-fencing", "new-fence-device"],
    [submenu("more")],
    ["delete", "properties"],
  ],
  groups: [["new-application", "new-group", "new-resource"]],
  resources: [["new-application", "new-group", "new-resource"]],
  "resource-types": [["new-resource"]],
};
/** Little else can be done with a cluster whose creation did not end. */
const unfinishedCluster: MenuShape = [
  ["resume-creation", "undo-creation"],
  [submenu("more", "destroy-cluster", "events", "history", "validate")],
  ["properties"],
];
const otherObjects: MenuShape = [[submenu("new"), submenu("more")], ["properties"]];

/** The menus of the menu bar that list the same verbs for every object. */
const barMenus = {
  file: [
    ["new-cluster", "adopt-cluster", "join-server"],
    ["add-node", "new-application", "new-group", "new-resource", "new-network", "new-fence-device"],
    [submenu("more")],
  ],
  view: [
    ["dashboard", "operations", "approvals"],
    ["events", "history", "why"],
    [submenu("planning"), submenu("settings", "people", "audit", "past-clusters"), submenu("more")],
    ["palette"],
  ],
  drill: [[submenu("more")]],
  help: [["first-steps", "manual", "word-list", "api-description"], [submenu("more")]],
} as const satisfies Record<BarMenu, MenuShape>;
const sectionOf: Record<BarMenu, Verb["section"]> = {
  file: "make",
  view: "look",
  drill: "drill",
  help: "help",
};

/** Submenus for the verbs of a section: the first of them that the menu has. */
const homes: Record<Verb["section"], readonly SubmenuId[]> = {
  make: ["new", "more"],
  state: ["more"],
  look: ["show", "more"],
  drill: ["more"],
  end: ["more"],
  help: ["more"],
};

/** File has only the verbs that are named for it. The others that create something are on the page of what they create. */
export function barMenu(menu: BarMenu): MenuShape {
  const unnamed = verbTable.filter(({ section, menus }) => section === sectionOf[menu] && !menus?.file);
  return filled(withPlaced(menu, barMenus[menu]), menu === "file" ? [] : unnamed);
}

/** The verbs that act on an object. Those that act on its whole cluster are in the cluster's own menu. */
export function objectMenu(place: Place, state: ConsoleState | null = null): MenuShape {
  const target = state && targetOf(state, true, place);
  if (place.kind === "cluster" && target?.cluster?.creation)
    return withPlaced("unfinished-cluster", unfinishedCluster);
  const own = verbTable.filter(
    (verb) => verb.on !== "any" && applies(verb, place) && (!target || (verb.concerns?.(target) ?? true)),
  );
  const shape = withPlaced(place.kind, objectMenus[place.kind] ?? otherObjects);
  return filled(onlyOf(shape, own), place.kind === "cluster" ? [] : own.filter(({ on }) => on !== inCluster));
}

/** The verbs in one submenu of an object. */
export const submenuOf = (place: Place, id: SubmenuId): readonly VerbId[] =>
  objectMenu(place)
    .flat()
    .flatMap((line) => (typeof line !== "string" && line.submenu === id ? line.verbs : []));

/** The menu with the verbs that features place in it. */
const withPlaced = (menu: MenuName, shape: MenuShape): MenuShape =>
  verbTable.reduce((before, { id, menus }) => {
    const spot = menus?.[menu];
    return spot ? inserted(before, id, spot) : before;
  }, shape);

const inserted = (shape: MenuShape, id: VerbId, spot: MenuSpot): MenuShape =>
  shape.map((lines) =>
    lines.flatMap((line): MenuLine[] => {
      const name = typeof line === "string" ? line : line.submenu;
      if ("before" in spot && spot.before === name) return [id, line];
      if (typeof line === "string") return [line];
      if ("endOf" in spot) return [spot.endOf === name ? { ...line, verbs: [...line.verbs, id] } : line];
      return [{ ...line, verbs: line.verbs.flatMap((verb) => (verb === spot.before ? [id, verb] : [verb])) }];
    }),
  );

/** The menu without the verbs that do not apply to the object. */
const onlyOf = (shape: MenuShape, verbs: readonly Verb[]): MenuShape => {
  const has = (id: VerbId) => verbs.some((verb) => verb.id === id);
  return shape.map((lines) =>
    lines.flatMap((line): MenuLine[] => {
      if (typeof line === "string") return has(line) ? [line] : [];
      return [{ ...line, verbs: line.verbs.filter(has) }];
    }),
  );
};

/** The menu with the unnamed verbs in their submenus. A submenu with a single verb becomes a line. */
function filled(shape: MenuShape, verbs: readonly Verb[]): MenuShape {
  const named = new Set(shape.flat().flatMap((line) => (typeof line === "string" ? line : line.verbs)));
  const submenus = shape.flat().flatMap((line) => (typeof line === "string" ? [] : line.submenu));
  const homeOf = ({ section }: Verb) => homes[section].find((id) => submenus.includes(id));
  return shape
    .map((lines) =>
      lines.flatMap((line): MenuLine[] => {
        if (typeof line === "string") return [line];
        const others = verbs.filter((verb) => !named.has(verb.id) && homeOf(verb) === line.submenu);
        const all = [...line.verbs, ...others.map(({ id }) => id)];
        return all.length > 1 ? [{ ...line, verbs: all }] : all;
      }),
    )
    .filter((lines) => lines.length > 0);
}
