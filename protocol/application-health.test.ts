import { expect, test } from "vitest";
import { exampleState } from "@/components/console/testing/example-state";
import { type Application, type DataSet, dataCopy, type Standing } from "@/protocol/application";
import {
  allApplications,
  applicationNamed,
  applicationProtection,
  applicationState,
  protectionOf,
  vouchedStanding,
} from "@/protocol/application-health";
import type { ClusterState } from "@/protocol/console-state";

const example = Object.values(exampleState.clusters)[0] as ClusterState;
const web = example.groups.Web as ClusterState["groups"][string];

const dataSet = (standby: Standing, more: Partial<DataSet> = {}, isPresent = true): DataSet => ({
  kind: "database",
  resource: "Web-Database",
  places: "nodes",
  copies: [
    dataCopy({ place: "alpha", standing: "newest", isPresent: true }),
    dataCopy({ place: "bravo", standing: standby, isPresent }),
  ],
  needsChoice: false,
  canErase: true,
  ...more,
});

function clusterWith(data: DataSet, replicas = "online"): [ClusterState, Application] {
  const application = {
    ...(applicationNamed(example, "Web") as Application),
    groups: ["Web", "Web-Replicas"],
    dataSets: [data],
  };
  const groups = { Web: web, "Web-Replicas": { ...web, name: "Web-Replicas", state: replicas } };
  return [{ ...example, groups, applications: { Web: application } } as ClusterState, application];
}

test.each([
  ["current", "protected"],
  ["behind", "unprotected"],
  ["absent", "unprotected"],
  ["copying", "copying"],
  ["unknown", "unknown"],
] as const)("data whose standby is %s is %s", (standby, protection) => {
  expect(protectionOf(example, dataSet(standby))).toBe(protection);
});

test("data whose copy has stalled is not protected, and no longer being copied", () => {
  const copies = [
    dataCopy({ place: "alpha", standing: "newest", isPresent: true }),
    dataCopy({ place: "bravo", standing: "copying", isPresent: true, isStalled: true }),
  ];
  expect(protectionOf(example, dataSet("copying", { copies }))).toBe("unprotected");
  expect(copies.map((copy) => vouchedStanding(example, copy))).toEqual(["newest", "incomplete"]);
});

test("copies that look current do not outvote their replication (L2)", () => {
  expect(protectionOf(example, dataSet("current", { isProtected: false }))).toBe("unprotected");
  expect(protectionOf(example, dataSet("current", { isProtected: null }))).toBe("unknown");
});

test("a current copy on a silent node is not known to protect, and one on a node that is down does not (L3)", () => {
  expect(protectionOf(example, dataSet("current", {}, false))).toBe("unknown");
  const nodes = {
    ...example.nodes,
    bravo: { ...example.nodes.bravo, state: "down" },
  } as ClusterState["nodes"];
  expect(protectionOf({ nodes }, dataSet("current"))).toBe("unprotected");
});

test("a promotion score is no proof of protection (L2)", () => {
  expect(protectionOf(example, dataSet("current", { kind: "promotable" }))).toBe("promotable");
});

test("an application that also mounts an unknown device is not known to be protected (L3)", () => {
  expect(applicationProtection(example, { dataSets: [dataSet("current")], otherMounts: ["Files"] })).toBe(
    "unknown",
  );
});

test("a store that two nodes reach is shared, not protected", () => {
  expect(protectionOf(example, dataSet("current", { isShared: true }))).toBe("shared");
});

test("an application is online only with all its parts, and with protected data", () => {
  expect(applicationState(...clusterWith(dataSet("current")))).toBe("online");
  expect(applicationState(...clusterWith(dataSet("behind")))).toBe("at-risk");
  expect(applicationState(...clusterWith(dataSet("current"), "partially-online"))).toBe("at-risk");
});

test("a warning about one of its resources puts it at risk, and a notice does not", () => {
  const [cluster, application] = clusterWith(dataSet("current"));
  const warned = (level: string) =>
    ({
      ...cluster,
      attention: [{ level, about: { kind: "resource", name: "Web-Address" } }],
    }) as ClusterState;
  expect(applicationState(warned("at-risk"), application)).toBe("at-risk");
  expect(applicationState(warned("notice"), application)).toBe("online");
});

test("the parts of an application are no applications, and a group without one is its own", () => {
  const [cluster] = clusterWith(dataSet("current"));
  const groups = { ...cluster.groups, Foreign: { ...web, name: "Foreign" } };
  expect(allApplications({ ...cluster, groups }).map(({ name }) => name)).toEqual(["Web", "Foreign"]);
  expect(applicationNamed(cluster, "Web-Replicas")).toBeNull();
  expect(applicationNamed(cluster, "constructor")).toBeNull();
});
