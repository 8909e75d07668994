import { expect, test } from "vitest";
import { silenced } from "@/components/console/silence";
import { exampleCluster as example, exampleState } from "@/components/console/testing/example-state";
import { chipsOf } from "@/components/picture/picture-chips";
import { dataCopy, type Standing } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";

function database(standby: Standing, main: object = {}): ClusterState {
  const web = example.groups.Web;
  const copies = [
    dataCopy({ place: "alpha", standing: "newest", isPresent: true }),
    dataCopy({ place: "bravo", standing: standby, isPresent: true }),
  ];
  const groups = {
    Web: { ...web, ...main },
    "Web-Replicas": { ...web, name: "Web-Replicas", nodes: ["alpha", "bravo"], addresses: [] },
    "Web-Read": { ...web, name: "Web-Read", nodes: ["bravo"], addresses: ["10.77.2.101"] },
  };
  const application = { name: "Web", groups: Object.keys(groups), dataSets: [{ places: "nodes", copies }] };
  const verdicts = standby === "current" ? example.verdicts : {};
  return { ...example, groups, verdicts, applications: { Web: application } } as unknown as ClusterState;
}

const shown = (cluster: ClusterState, ...instanceStates: Parameters<typeof chipsOf>[1]) =>
  chipsOf(cluster, instanceStates).map(({ application, node, role, state, addresses }) =>
    [application, node, role, state.state, ...addresses].filter(Boolean).join(" "),
  );

test("a group without data is one chip without a role", () => {
  expect(shown(example)).toEqual(["Web alpha online 10.77.2.100"]);
});

test("a database of three groups is a primary and a standby under one name", () => {
  expect(shown(database("current"))).toEqual([
    "Web alpha primary online 10.77.2.100",
    "Web bravo standby current 10.77.2.101",
  ]);
});

test("with a copy that is behind, neither chip is green", () => {
  expect(shown(database("behind"))).toEqual([
    "Web alpha primary at-risk 10.77.2.100",
    "Web bravo standby behind 10.77.2.101",
  ]);
});

test("an application that runs nowhere stands beside the nodes that have its data", () => {
  expect(shown(database("behind", { state: "failed", nodes: [], owner: null }))).toEqual([
    "Web failed 10.77.2.100",
    "Web alpha standby newest",
    "Web bravo standby behind 10.77.2.101",
  ]);
});

test("the newest copy is not green while its node is down", () => {
  const cluster = database("behind", { state: "failed", nodes: [], owner: null });
  const nodes = { ...cluster.nodes, alpha: { ...cluster.nodes.alpha, state: "down" } };
  expect(shown({ ...cluster, nodes } as ClusterState)).toContain("Web alpha standby away");
});

test("a drained server of a farm is shown as drained", () => {
  expect(
    shown(example, (_cluster, _application, node) => (node === "alpha" ? "serving" : "drained")),
  ).toEqual(["Web alpha serving 10.77.2.100", "Web bravo drained"]);
});

test("while the console is silent, every chip is unknown (L3)", () => {
  const { clusters } = silenced({ ...exampleState, clusters: { c: database("current") } });
  const states = (...more: Parameters<typeof chipsOf>[1]) =>
    chipsOf(clusters.c as ClusterState, more).map(({ state }) => state.state);
  expect([...states(), ...states(() => "serving")]).toEqual(Array(4).fill("unknown"));
});
