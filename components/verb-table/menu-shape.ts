import type { Place } from "@/components/place/place";
import { clusterPageKinds } from "@/components/place/place";
import { verbTable } from "@/components/verb-table/verbs";
import type { BarMenu, MenuName, SubmenuId } from "@/components/verbs/menu-names";
import { applies, inCluster, type MenuSpot, type Verb, type VerbId } from "@/components/verbs/verb";
import { clusterPages } from "@/features/pages";

/** Lines in a menu at most, so that people read them all. The rest is in submenus. */
export const MOST_LINES = 12;

/** A line of a menu: a verb, or a submenu of verbs. */
export type MenuLine = VerbId | { submenu: SubmenuId; verbs: readonly VerbId[] };
/** Lines in sections; a rule is drawn between them. */
export type MenuShape = readonly (readonly MenuLine[])[];

const submenu = (id: SubmenuId, ...verbs: VerbId[]) => ({ submenu: id, verbs });
const settings = submenu(
  "settings",
  ...(["configure-quorum", "detection-timing", "switch-fencing"] as const),
  ...(["approval", "replace-key", "update-agents"] as const),
);
const maintenance = ["begin-maintenance", "end-maintenance"] as const;

/** The menu of an object, by its kind. A verb for this kind that is not named here goes into the submenu of its section. */
const objectMenus: Partial<Record<Place["kind"], MenuShape>> = {
  cluster: [
    [submenu("new", "new-application", "new-group", "new-resource")],
    ["start-cluster", "stop-cluster", ...maintenance],
    [
      "validate",
      settings,

      submenu("drill"),
      submenu("show"),
      submenu("more", "clean-all"),
    ],
    ["properties"],
  ],
  group: [
    ["bring-online", "take-offline", "move-group"],
    maintenance,
    ["why", submenu("show", "history"), submenu("more", "new-resource")],
    ["rename", "delete", "properties"],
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
    [submenu("more", "history")],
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
const ofCreation: readonly VerbId[] = ["resume-creation", "undo-creation"];
const unfinishedCluster: MenuShape = [
  ofCreation,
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
    ["dashboard", "operations", "approvals", "audit", "people"],
    ["events", "history", "why"],
    [submenu("planning"), submenu("more")],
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
  state: ["settings", "more"],
  look: ["show", "more"],
  drill: ["drill", "more"],
  end: ["more"],
  help: ["more"],
};

export const barMenu = (menu: BarMenu): MenuShape =>
  filled(
    withPlaced(menu, barMenus[menu]),
    verbTable.filter(
      ({ section, menus }) => section === sectionOf[menu] && (menu === "file" || !menus?.file),
    ),
  );

/** The cluster's menu is full, so a page can keep the commands of its own menu out of it. */
const pagesWithOwnCommands = clusterPageKinds.filter((kind) => "keepsCommands" in clusterPages[kind]);

/** The verbs that act on an object. Those that act on its whole cluster are in the cluster's own menu. */
export function objectMenu(place: Place, creating = false): MenuShape {
  if (creating) return withPlaced("unfinished-cluster", unfinishedCluster);
  const own = verbTable.filter(
    (verb) => verb.on !== "any" && applies(verb, place) && !ofCreation.includes(verb.id),
  );
  const shape = withPlaced(place.kind, objectMenus[place.kind] ?? otherObjects);
  const meant =
    place.kind === "cluster"
      ? own.filter(({ menus }) => !pagesWithOwnCommands.some((page) => menus?.[page]))
      : own.filter(({ on }) => on !== inCluster);
  return filled(onlyOf(shape, own), meant);
}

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
