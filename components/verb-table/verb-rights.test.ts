import { expect, test } from "vitest";
import { exampleState } from "@/components/console/testing/example-state";
import type { Place } from "@/components/place/place";
import { verbNamed } from "@/components/verb-table/testing/verb-named";
import { verbTable } from "@/components/verb-table/verbs";
import { draftOf, type Verb, whyNot } from "@/components/verbs/verb";
import { targetOf } from "@/components/verbs/verb-target";
import type { You } from "@/protocol/people";
import type { Rights } from "@/protocol/role-order";
import { publishedNeeds } from "@/server/access/access-table";

const clusterId = Object.keys(exampleState.clusters)[0] ?? "";
const someone = (rights: Rights): You => ({
  user: { id: "00000000-0000-4000-8000-0000000000aa", name: "ann" },
  rights,
  needs: publishedNeeds,
});
const all = (console: Rights["console"]) => someone({ console, clusters: {} });
const places: Place[] = [
  { kind: "cluster", clusterId },
  { kind: "node", clusterId, name: "alpha" },
  { kind: "group", clusterId, name: "Web" },
  { kind: "resource", clusterId, name: "Web-Address" },
  { kind: "network", clusterId, name: "private" },
  { kind: "fence-device", clusterId, name: "power" },
  { kind: "server", id: Object.keys(exampleState.servers)[0] ?? "" },
];
const placeFor = (verb: Verb) =>
  verb.on === "any" ? null : (places.find(({ kind }) => verb.on.includes(kind as never)) ?? null);
const why = (verb: Verb, you: You, place = placeFor(verb)) =>
  whyNot(verb, targetOf(exampleState, true, place, false, you));
const isRole = (reason: string | null) => /^needs-(operator|administrator|owner)/.test(reason ?? "");

test("a verb that asks for something names what takes a role at the console, and one that only shows names nothing", () => {
  for (const { id, asks, section } of verbTable) {
    if (asks === null)
      expect([id, ["look", "help"].includes(section) || ["properties", "drills"].includes(id)]).toEqual([
        id,
        true,
      ]);
    else expect([id, asks in publishedNeeds]).toEqual([id, true]);
  }
});

test("what a verb sends takes the same role as what it names", () => {
  for (const verb of verbTable)
    for (const place of places.filter(({ kind }) => verb.on !== "any" && verb.on.includes(kind as never))) {
      const draft = draftOf(verb.run(targetOf(exampleState, true, place)));
      if (draft)
        expect([verb.id, publishedNeeds[draft.type]]).toEqual([verb.id, publishedNeeds[verb.asks ?? ""]]);
    }
});

test("a viewer can request nothing, and sees why; commands that only show something are enabled", () => {
  for (const verb of verbTable) {
    const reason = why(verb, all("viewer"));
    expect([verb.id, verb.asks === null ? reason : isRole(reason)]).toEqual([
      verb.id,
      verb.asks === null ? null : true,
    ]);
  }
});

test("an operator moves and pauses, and neither defines nor fences; an administrator does, and only owners see people and audit", () => {
  const may = (you: You) =>
    verbTable.filter((verb) => verb.asks && !isRole(why(verb, you))).map(({ id }) => id);
  const operator: string[] = may(all("operator"));
  const daily = ["move-group", "bring-online", "take-offline", "pause", "drain", "resume", "clean", "fail"];
  const others = [
    "fence",
    "evict",
    "new-group",
    "rename",
    "destroy-cluster",
    "join-server",
    "audit",
    "people",
  ];
  expect([...daily, ...others].filter((id) => operator.includes(id))).toEqual(daily);
  expect(verbTable.filter((verb) => isRole(why(verb, all("administrator")))).map(({ id }) => id)).toEqual([
    "audit",
    "people",
    "move-console",
  ]);
  expect(verbTable.filter((verb) => isRole(why(verb, all("owner"))))).toEqual([]);
});

test("a role on one cluster counts there alone", () => {
  const here = someone({ console: null, clusters: { [clusterId]: "administrator" } });
  const elsewhere = someone({ console: "viewer", clusters: { other: "administrator" } });
  const [move, join] = [verbNamed("move-group"), verbNamed("join-server")];
  expect(why(move, here)).toBeNull();
  expect(why(move, elsewhere)).toBe("needs-operator-here");
  expect(why(join, here)).toBe("needs-administrator");
});
