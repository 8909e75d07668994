import { expect, test } from "vitest";
import { silenced } from "@/components/console/silence";
import { exampleCluster, exampleState, exampleStateWith } from "@/components/console/testing/example-state";
import { verbs as en } from "@/components/i18n/en/verbs";
import { verbs as zh } from "@/components/i18n/zh/verbs";
import { addressOf, type Place, placeOf } from "@/components/place/place";
import { verbNamed } from "@/components/verb-table/testing/verb-named";
import { verbTable } from "@/components/verb-table/verbs";
import { whyNot } from "@/components/verbs/verb";
import { targetOf } from "@/components/verbs/verb-target";
import { featureWords as enFeatures } from "@/features/words.en";
import { featureWords as zhFeatures } from "@/features/words.zh";
import { chosenServer } from "@/protocol/testing/chosen-server";

const clusterId = exampleCluster.id;
const cluster: Place = { kind: "cluster", clusterId };
const web: Place = { kind: "group", clusterId, name: "Web" };
const alpha: Place = { kind: "node", clusterId, name: "alpha" };
const why = (id: string, place: Place | null, state = exampleState, live = true) =>
  whyNot(verbNamed(id), targetOf(state, live, place));

/** Keys of the labels that the platform and the features have texts for. */
const labelsIn = (platform: typeof en, features: Record<string, object>) => [
  ...Object.keys(platform.label).map((id) => `verbs.label.${id}`),
  ...Object.entries(features).flatMap(([feature, words]) =>
    "verbs" in words ? Object.keys(words.verbs as object).map((id) => `${feature}.verbs.${id}`) : [],
  ),
];

test("every verb has a label in both languages, and every label belongs to a verb", () => {
  const wanted = verbTable.map(({ id, label }) => label ?? `verbs.label.${id}`).sort();
  expect(labelsIn(en, enFeatures).sort()).toEqual(wanted);
  expect(labelsIn(zh, zhFeatures).sort()).toEqual(wanted);
  expect(Object.keys(zh.why).sort()).toEqual(Object.keys(en.why).sort());
});

test("no id belongs to two verbs", () => {
  const ids = verbTable.map(({ id }) => id);
  expect([...new Set(ids)]).toEqual(ids);
});

test("a group that is online on one of two nodes can be moved, not brought online, and deleted with its resources", () => {
  expect(why("move-group", web)).toBeNull();
  expect(why("bring-online", web)).toBe("already-online");
  expect(why("delete", web)).toBeNull();
  expect(why("pause", web)).toBe("not-here");
});

test("a node that is up can be paused and not resumed", () => {
  expect(why("pause", alpha)).toBeNull();
  expect(why("resume", alpha)).toBe("not-paused");
});

test("maintenance ends where it was started, and commands that it prevents are disabled", () => {
  const address: Place = { kind: "resource", clusterId, name: "Web-Address" };
  expect(why("end-maintenance", web)).toBe("not-in-maintenance");
  const offline = { ...exampleCluster.groups.Web, maintenance: true, state: "offline", owner: null };
  const ofGroup = exampleStateWith({ groups: { Web: offline } });
  expect(why("end-maintenance", web, ofGroup)).toBeNull();
  expect(why("begin-maintenance", web, ofGroup)).toBe("in-maintenance");
  expect(why("end-maintenance", address, ofGroup)).toBe("maintenance-above");
  expect(why("bring-online", web, ofGroup)).toBe("maintained");
  expect(why("move-group", web, ofGroup)).toBe("maintained");
  const ofCluster = exampleStateWith({ maintenance: true });
  expect(why("end-maintenance", alpha, ofCluster)).toBe("maintenance-above");
  expect(why("end-maintenance", cluster, ofCluster)).toBeNull();
  expect(why("take-offline", web, ofCluster)).toBe("maintained");
});

test("failures are cleaned up where there are any", () => {
  expect(why("clean-all", cluster)).toBe("no-failures");
  const failCounts = [{ node: "alpha", count: 1, at: null, last: null }];
  const resources = { "Web-Address": { ...exampleCluster.resources["Web-Address"], failCounts } };
  expect(why("clean-all", cluster, exampleStateWith({ resources }))).toBeNull();
});

test("agents can be updated if all report their version, and one differs from the console's", () => {
  const having = (...digests: (string | null)[]) => {
    const servers = digests.map((agentDigest, i) => {
      const { report, ...server } = chosenServer("any", i + 1, {});
      return [server.id, { ...server, clusterId, report: report && { ...report, agentDigest } }] as const;
    });
    return { ...exampleState, servers: Object.fromEntries(servers) };
  };
  const [own, other] = [exampleState.agent?.digest ?? "", "b".repeat(64)];
  expect(why("update-agents", cluster, having(own, own))).toBe("agent-current");
  expect(why("update-agents", cluster, having(other, null))).toBe("agent-unknown");
  expect(why("update-agents", cluster, { ...having(other, own), agent: null })).toBe("agent-unknown");
  expect(why("update-agents", cluster, having(other, own))).toBeNull();
  expect(why("update-agent", alpha, having(other, own))).toBeNull();
  expect(verbNamed("update-agents").run(targetOf(having(other, own), true, cluster))).toMatchObject({
    dialog: { draft: { type: "agents.update", serverIds: [exampleCluster.nodes.alpha?.serverId] } },
  });
  const silent = having(other, own);
  for (const server of Object.values(silent.servers)) Object.assign(server, { connection: "silent" });
  expect(why("update-agents", cluster, silent)).toBe("agent-silent");
});

test("agents that are not understood can be updated and nothing else, by what they said when they connected", () => {
  const greeting = { protocol: 0, agentVersion: "0", agentDigest: "b".repeat(64) };
  const refused = { connection: "not-understood" as const, greeting };
  const state = structuredClone(exampleStateWith({ state: "unknown" }));
  for (const node of Object.values(state.clusters[clusterId]?.nodes ?? {})) {
    Object.assign(node, { state: "unknown", agent: refused.connection });
    Object.assign(state.servers[node.serverId] ?? {}, refused);
  }
  expect(why("update-agents", cluster, state)).toBeNull();
  expect(why("update-agent", alpha, state)).toBeNull();
  expect(why("stop-service", alpha, state)).toBe("agent-not-understood");
  expect(why("stop-cluster", cluster, state)).not.toBeNull();
});

test("nothing can be changed while the console is silent or its database is down", () => {
  for (const verb of verbTable.filter((each) => each.section === "make")) {
    expect(why(verb.id, cluster, silenced(exampleState), false)).toBe("silent");
    expect(why(verb.id, cluster, { ...exampleState, database: "down" })).toBe("database");
  }
});

test("nothing can be commanded while the past is on the screen; looking goes on", () => {
  const past = { ...targetOf(exampleState, true, web), past: true };
  for (const verb of verbTable) {
    const changes = !["look", "help"].includes(verb.section) && !["properties", "drills"].includes(verb.id);
    const why = whyNot(verb, past);
    if (changes && why !== "not-here") expect([verb.id, why]).toEqual([verb.id, "past"]);
    if (!changes) expect([verb.id, why]).toEqual([verb.id, null]);
  }
});

test("what a verb does to a group names that group", () => {
  expect(verbNamed("move-group").run(targetOf(exampleState, true, web))).toMatchObject({
    do: "dialog",
    dialog: { kind: "move-group", element: { props: { clusterId, group: "Web", node: null } } },
  });
});

test("every place has an address that leads back to it", () => {
  const places: Place[] = [
    web,
    alpha,
    { kind: "dashboard" },
    { kind: "servers" },
    { kind: "audit" },
    { kind: "people" },
    { kind: "api-description" },
    { kind: "word-list" },
    { kind: "server", id: "x" },
    { kind: "operation", id: "y" },
    { kind: "interface", clusterId, name: "alpha/private" },
    { kind: "operations-of", clusterId },
    { kind: "cluster", clusterId },
    { kind: "history", clusterId },
    { kind: "history", clusterId, incident: 12 },
    { kind: "logs", clusterId },
    { kind: "storage", clusterId },
    { kind: "history", clusterId, about: { kind: "group", name: "Web" } },
  ];
  for (const place of places) expect(placeOf(addressOf(place))).toEqual(place);
  expect(addressOf({ kind: "logs", clusterId: "a", resource: "Web&x", at: 5 })).toBe(
    "/clusters/a/logs?resource=Web%26x&at=5",
  );
  expect(placeOf("/clusters/a/nonsense")).toBeNull();
  expect(placeOf("/clusters/a/history/networks/b")).toBeNull();
  expect(placeOf("/clusters/a/history/incidents/-1")).toBeNull();
  expect(placeOf("/%E0%A4%A")).toBeNull();
});
