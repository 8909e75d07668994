import { expect, test } from "vitest";
import { exampleCluster, exampleState, exampleStateWith } from "@/components/console/testing/example-state";
import { iconOf } from "@/components/tree/place-icons";
import {
  branchesAbove,
  filterTree,
  foldsAfter,
  nameOf,
  openLines,
  TREE_ROOT,
  treeReader,
} from "@/components/tree/tree-items";

const clusterId = exampleCluster.id;
const label = (place: Parameters<typeof nameOf>[0]) => nameOf(place, exampleState, (key) => key);

test("the tree stays the same while states change, and is another when an object comes", () => {
  const read = treeReader();
  const tree = read(exampleState);
  expect(
    read(
      exampleStateWith({ state: "down", groups: { Web: { ...exampleCluster.groups.Web, state: "failed" } } }),
    ),
  ).toBe(tree);
  const more = { ...exampleCluster.groups, Db: { ...exampleCluster.groups.Web, name: "Db" } };
  expect([...read(exampleStateWith({ groups: more })).keys()]).toContain(`/clusters/${clusterId}/groups/Db`);
});

test("the filter leaves what holds the text, and what leads to it", () => {
  const { tree, found } = filterTree(treeReader()(exampleState), " ALPHA", label);
  expect(found).toBe(1);
  expect([...tree.keys()]).toEqual([
    `/clusters/${clusterId}/nodes/alpha`,
    `/clusters/${clusterId}/nodes`,
    `/clusters/${clusterId}`,
    TREE_ROOT,
  ]);
});

test("folds come back as they were left, whatever comes and goes", () => {
  const tree = treeReader()(exampleState);
  const first = openLines(tree, { opened: [], closed: [] });
  expect(first).toContain(`/clusters/${clusterId}/groups`);
  expect(first).not.toContain(`/clusters/${clusterId}/networks`);
  const open = [...first.filter((id) => !id.endsWith("/groups")), `/clusters/${clusterId}/networks`];
  const folds = foldsAfter(tree, { opened: ["/elsewhere"], closed: [] }, open);
  expect(folds).toEqual({
    opened: ["/elsewhere", `/clusters/${clusterId}/networks`],
    closed: [`/clusters/${clusterId}/groups`],
  });
  expect(new Set(openLines(tree, folds))).toEqual(new Set(open));
});

test("a new cluster has at most 14 lines", () => {
  const tree = treeReader()(exampleState);
  const open = [TREE_ROOT, ...openLines(tree, { opened: [], closed: [] })];
  expect(open.flatMap((id) => tree.get(id)?.children ?? []).length).toBeLessThanOrEqual(14);
});

test("every kind of line has an icon of its own", () => {
  const places = [...treeReader()(exampleState).values()].flatMap(({ place }) => place ?? []);
  const kinds = new Set(places.map(({ kind }) => kind.replace("operations-of", "operations")));
  expect(new Set(places.map(iconOf)).size).toBe(kinds.size);
});

test("an application is one line, with its parts below it", () => {
  const groups = {
    ...exampleCluster.groups,
    "Web-Copies": { ...exampleCluster.groups.Web, name: "Web-Copies" },
  };
  const applications = { Web: { name: "Web", groups: ["Web", "Web-Copies"] } };
  const tree = treeReader()(exampleStateWith({ groups, applications }));
  const list = `/clusters/${clusterId}/groups`;
  expect(tree.get(list)?.children).toEqual([`${list}/Web`]);
  expect(tree.get(`${list}/Web`)?.children).toEqual([`${list}/Web-Copies`]);
});

test("the branches above a page are those that hide it", () => {
  const tree = treeReader()(exampleState);
  const home = `/clusters/${clusterId}`;
  expect(branchesAbove(tree, "/backups")).toEqual(["/settings"]);
  expect(branchesAbove(tree, `${home}/networks/public`)).toEqual([
    `${home}/configuration`,
    `${home}/networks`,
  ]);
  expect(branchesAbove(tree, `${home}/groups/Web`)).toEqual([]);
});
