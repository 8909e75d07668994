import { expect, it } from "vitest";
import { cleanUpIfLeft, renewKeys, revokeMissed } from "@/server/applications/departures";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { alpha, runWith } from "@/server/operations/testing/operation-scene";

const departure = {
  serverId: "left",
  clusterId: "c",
  clusterName: "pair",
  keyFingerprint: "old",
  witnessId: "w",
};
const up = { state: "up", agent: "connected" };

function scene({ key = "old", change = null as object | null, isNode = false, nodes = [up, up] } = {}) {
  const done: string[] = [];
  const runTask = async (server: string, type: string) => {
    if (type === "cluster.read-configuration") return { authkeyFingerprint: key };
    done.push(`${server}: ${type}`);
  };
  const parts = {
    hub: { runTask },
    clusters: {
      report: () => ({ host: { existingCluster: { corosyncConf: true, name: "pair" } } }),
      ofServer: () => isNode,
      state: () => ({ seenBy: "alpha", nodes }),
    },
    operations: { changeOf: () => change, request: async ({ type }: { type: string }) => done.push(type) },
    database: { prisma: { departure: { findMany: async () => [departure], deleteMany: async () => {} } } },
    executorParts: { lifecycles: {}, participant: (serverId: string) => ({ name: serverId, serverId }) },
    log: { info() {} },
  } as never;
  const cluster = { clusterId: "c", definition: sampleDefinition };
  const renew = () => renewKeys(runWith(runTask), parts, cluster, alpha);
  return { done, parts, renew };
}

it.each([
  ["old", ["left: cluster.remove"]],
  ["of another cluster with that name", []],
])(
  "a server that left is cleaned only if it has the key that it left with: %s (L8)",
  async (key, expected) => {
    const { done, parts } = scene({ key });
    await cleanUpIfLeft(parts, "left");
    expect(done).toEqual(expected);
  },
);

it("a server that returns while its cluster changes must be looked at again (L5)", () =>
  expect(cleanUpIfLeft(scene({ change: { type: "node.evict" } }).parts, "left")).rejects.toThrow(
    "is changing",
  ));

it.each([
  [false, ["w: witness.revoke"]],
  [true, []],
])(
  "a witness that returns revokes a server's key unless it is a node after all: %s (L12)",
  async (isNode, expected) => {
    const { done, parts } = scene({ isNode });
    await revokeMissed(parts, "w");
    expect(done).toEqual(expected);
  },
);

it("a cluster key that a server took with it is replaced when all nodes are up (L12)", async () => {
  const scenes = [scene({ nodes: [up, { state: "down", agent: "silent" }] }), scene(), scene({ key: "new" })];
  const outcomes = await Promise.allSettled(scenes.map(({ renew }) => renew()));
  expect(scenes.map(({ done }) => done)).toEqual([[], ["cluster.replace-key"], []]);
  expect(outcomes.map(({ status }) => status)).toEqual(["rejected", "rejected", "fulfilled"]);
});
