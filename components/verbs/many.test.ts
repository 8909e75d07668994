import { expect, test } from "vitest";
import { exampleCluster, exampleStateWith } from "@/components/console/testing/example-state";
import type { Place } from "@/components/place/place";
import { verbNamed } from "@/components/verb-table/testing/verb-named";
import { runOn, whyNotOn } from "@/components/verbs/many";

const clusterId = exampleCluster.id;
const web = exampleCluster.groups.Web;
const state = exampleStateWith({
  groups: {
    Web: web,
    Db: { ...web, name: "Db", state: "offline" },
    Ftp: { ...web, name: "Ftp", state: "failed" },
  },
});
const group = (name: string): Place => ({ kind: "group", clusterId, name });
const chosen = (...names: string[]) => ({ state, live: true, places: names.map(group) });

test("a command for several objects acts on the possible ones and names the others", () => {
  const all = chosen("Web", "Db", "Ftp");
  expect(whyNotOn(verbNamed("bring-online"), all)).toBeNull();
  expect(runOn(verbNamed("bring-online"), all)).toEqual({
    do: "dialog",
    dialog: {
      kind: "several",
      drafts: [
        { type: "group.bring-online", clusterId, group: "Db" },
        { type: "group.bring-online", clusterId, group: "Ftp" },
      ],
      left: [{ place: group("Web"), why: "already-online" }],
    },
  });
});

test("taking several offline asks once, not for each", () => {
  const action = runOn(verbNamed("take-offline"), chosen("Web", "Ftp"));
  expect(action).toMatchObject({ do: "dialog", dialog: { kind: "several", left: [] } });
});

test("when it can act on none, the verb is greyed with the reason", () => {
  expect(whyNotOn(verbNamed("take-offline"), chosen("Db", "Db"))).toBe("already-offline");
  expect(runOn(verbNamed("take-offline"), chosen("Db", "Db"))).toBeNull();
});

test("a verb for one object says so, and what takes only the cluster goes on", () => {
  for (const id of ["properties", "delete", "move-group"])
    expect(whyNotOn(verbNamed(id), chosen("Web", "Db"))).toBe("one-only");
  expect(runOn(verbNamed("new-group"), chosen("Web", "Db"))).toMatchObject({
    do: "dialog",
    dialog: { kind: "new-group", element: { props: { clusterId } } },
  });
});

test("one that is chosen is as it was: its own dialog", () => {
  expect(runOn(verbNamed("take-offline"), chosen("Web"))).toMatchObject({
    dialog: { kind: "confirm-operation" },
  });
});
