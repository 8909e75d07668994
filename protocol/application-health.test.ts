import { expect, test } from "vitest";
import { exampleCluster as example } from "@/components/console/testing/example-state";
import { type Application, type DataSet, dataCopy, type Standing } from "@/protocol/application";
import {
  allApplications,
  applicationNamed,
  applicationState,
  vouchedStanding,
} from "@/protocol/application-health";
import type { ClusterState } from "@/protocol/console-state";

const web = example.groups.Web as ClusterState["groups"][string];

const dataSet = (standby: Standing): DataSet => ({
  kind: "database",
  resource: "Web-Database",
  places: "nodes",
  copies: [
    dataCopy({ place: "alpha", standing: "newest", isPresent: true }),
    dataCopy({ place: "bravo", standing: standby, isPresent: true }),
  ],
  needsChoice: false,
  canErase: true,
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

test("data whose copy has stalled is no longer being copied", () => {
  const copies = [
    dataCopy({ place: "alpha", standing: "newest", isPresent: true }),
    dataCopy({ place: "bravo", standing: "copying", isPresent: true, isStalled: true }),
  ];
  expect(copies.map((copy) => vouchedStanding(example, copy))).toEqual(["newest", "incomplete"]);
});

test("an application is online only with all its parts", () => {
  expect(applicationState(...clusterWith(dataSet("current")))).toBe("online");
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
