import { expect, test } from "vitest";
import { exampleCluster, exampleState, exampleStateWith } from "@/components/console/testing/example-state";
import type { Place } from "@/components/place/place";
import {
  barMenu,
  type MenuLine,
  type MenuShape,
  MOST_LINES,
  objectMenu,
} from "@/components/verb-table/menu-shape";
import { verbTable } from "@/components/verb-table/verbs";
import type { BarMenu, MenuName } from "@/components/verbs/menu-names";

const clusterId = exampleCluster.id;
const unfinished = exampleStateWith({ creation: { operationId: "o" } });
const named = { clusterId: "c", name: "x" };
const objects: Place[] = [
  { kind: "cluster", clusterId: "c" },
  ...(["group", "resource", "node", "network", "interface", "resource-type", "fence-device"] as const).map(
    (kind) => ({ kind, ...named }),
  ),
  { kind: "server", id: "s" },
  { kind: "planning", clusterId: "c" },
  { kind: "storage", clusterId: "c" },
  { kind: "farms", clusterId: "c" },
];
const bars: BarMenu[] = ["file", "view", "drill", "help"];
const verbsOf = (line: MenuLine) => (typeof line === "string" ? [line] : line.verbs);
const all = (shape: MenuShape) => shape.flat().flatMap(verbsOf);

test("no menu and no submenu is longer than what people read", () => {
  // In the Action menu an object's commands are followed by one line more, for its cluster.
  for (const place of objects)
    expect([place.kind, objectMenu(place).flat().length < MOST_LINES]).toEqual([place.kind, true]);
  for (const bar of bars) expect([bar, barMenu(bar).flat().length <= MOST_LINES]).toEqual([bar, true]);
  const shapes = [...objects.map((place) => objectMenu(place)), ...bars.map(barMenu)];
  for (const line of shapes.flatMap((shape) => shape.flat()))
    expect(verbsOf(line).length).toBeLessThanOrEqual(MOST_LINES);
});

const menuOf = (name: MenuName): MenuShape => {
  if (name === "unfinished-cluster") return objectMenu({ kind: "cluster", clusterId }, unfinished);
  const bar = bars.find((each) => each === name);
  return bar ? barMenu(bar) : objectMenu({ kind: name, ...named } as Place);
};
const placed = verbTable.flatMap(({ id, menus }) =>
  Object.entries(menus ?? {}).map(([menu, spot]) => ({ id, menu: menu as MenuName, spot })),
);

test.each(placed)("$id is where its feature places it in the menu $menu", ({ id, menu, spot }) => {
  const lines = menuOf(menu).flat();
  if ("endOf" in spot) {
    // A submenu with a single command is a line.
    const submenu = { submenu: spot.endOf, verbs: expect.arrayContaining([id]) };
    expect([id, submenu]).toContainEqual(lines.find((line) => verbsOf(line).includes(id)));
  } else {
    const order = lines.flatMap((line) => (typeof line === "string" ? line : [line.submenu, ...line.verbs]));
    expect(order).toContain(id);
    // The menu may be without the other line for this object.
    if (order.includes(spot.before)) expect(order.indexOf(id)).toBeLessThan(order.indexOf(spot.before));
  }
});

test("every command stands in some menu, and in none twice", () => {
  const shapes = [
    objectMenu({ kind: "cluster", clusterId }, unfinished),
    ...objects.map((place) => objectMenu(place)),
    ...bars.map(barMenu),
  ];
  const offered = new Set(shapes.flatMap(all));
  expect(verbTable.filter(({ id }) => !offered.has(id)).map(({ id }) => id)).toEqual([]);
  for (const shape of shapes) expect(new Set(all(shape)).size).toBe(all(shape).length);
});

test("a group's menu holds what concerns the group", () => {
  const group = all(objectMenu({ kind: "group", ...named }));
  expect(group).toEqual(expect.arrayContaining(["move-group", "why", "new-resource", "properties"]));
  for (const id of ["replace-key", "configure-quorum", "new-cluster", "pause"])
    expect(group).not.toContain(id);
  expect(all(objectMenu({ kind: "cluster", clusterId: "c" }))).toContain("replace-key");
});

test("a cluster whose creation did not end offers to resume or undo it", () => {
  const [first] = objectMenu({ kind: "cluster", clusterId }, unfinished);
  expect(first).toEqual(["resume-creation", "undo-creation"]);
});

test("only a database has the commands of databases", () => {
  const web = { kind: "group", clusterId, name: "Web" } as const;
  expect(all(objectMenu(web, exampleState)).join()).not.toMatch(/database|standby|disk|folder/);
  const databases = [{ name: "Web-Database", groups: ["Web"] }];
  expect(all(objectMenu(web, exampleStateWith({ databases })))).toContain("switch-database");
});

test("a cluster's menu has nothing that concerns its storage, or only opens a page", () => {
  const own = all(objectMenu({ kind: "cluster", clusterId }, exampleState));
  expect(own.join()).not.toMatch(/disk|iscsi|folder|database|drill|events|availability|site/);
});
