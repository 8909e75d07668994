import { describe, expect, it } from "vitest";
import { adoptedPair, foundPair } from "@/compiler/adopt/testing/found-pair";
import { clusterNameIn } from "@/compiler/corosync-conf/engine-name";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { withWitness } from "@/compiler/editing/edit-witness";
import { agentTasks, type TaskType } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { isOurs } from "@/server/clusters/evidence";
import { ALPHA, sampleHost, sampleView } from "@/server/clusters/sample-reports";
import { addNode } from "@/server/operations/executors/add-node";
import { removeFromServers } from "@/server/operations/executors/remove-cluster";
import { attachWitness } from "@/server/operations/steps/attach-witness";
import { changeConf } from "@/server/operations/steps/change-conf";
import { detachWitness } from "@/server/operations/steps/detach-witness";
import { alpha, partsWith, runWith, storedOf, WITNESS } from "@/server/operations/testing/operation-scene";

const CHARLIE = "6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0003";
const addCharlie = {
  id: ALPHA,
  type: "cluster.add-node" as const,
  clusterId: ALPHA,
  serverId: CHARLIE,
  interfaces: { link0: { adapter: "eth0", address: "192.0.2.13" } },
  plugs: {},
  fenceDevices: [],
  secrets: {},
};

/** Agents that do as they are told. `names`: every name of the cluster that they were given, also in corosync.conf. */
function scene(definition: Definition, found: string | null) {
  const names = new Set<string>();
  const tasks: TaskType[] = [];
  const answers: Partial<Record<TaskType, unknown>> = {
    "host.report": { ...sampleHost(1), existingCluster: { corosyncConf: false, cib: false, name: null } },
    "cib.read": { xml: foundPair(found).cib, epoch: "0.1.0" },
    "cluster.read-configuration": { corosyncConf: foundPair(found).corosyncConf, authkeyFingerprint: null },
    "cluster.read-authkey": { authkey: "a2V5" },
    "witness.serve": { authority: "-----BEGIN CERTIFICATE-----" },
    "witness.request-certificate": { request: "a2V5" },
    "witness.sign-certificate": { certificate: "a2V5" },
    "witness.retire": { stopped: true },
  };
  const runTask = async (_: string, type: TaskType, input: object) => {
    agentTasks[type].input.parse(input);
    tasks.push(type);
    const { clusterName, replaces, corosyncConf } = input as Record<string, string | null | undefined>;
    for (const name of [clusterName, replaces, corosyncConf && clusterNameIn(corosyncConf)])
      if (typeof name === "string") names.add(name);
    return answers[type] ?? {};
  };
  const run = runWith(runTask);
  const nodes = definition.nodes.map(({ name, serverId }) => ({ name, serverId }));
  const saved: Definition[] = [];
  const parts = partsWith(definition, {
    stateOf: () => ({ nodes: { alpha: { state: "up" }, bravo: { state: "up" } } }),
    hostnameOf: () => "charlie",
    definitions: {
      save: async (_: unknown, next: { definition: Definition }) => void saved.push(next.definition),
    },
  });
  return { names: () => [...names], tasks, run, nodes, parts, saved };
}

describe.each([
  ["a taken name", "hacluster"],
  ["blanks in its name", "My Shop"],
  ["no name", null],
])("the agents of an adopted cluster with %s hear the name in corosync.conf", (_, found) => {
  const definition = adoptedPair(found, "berlin");

  it("when a node is added", async () => {
    const { names, run, parts, saved } = scene(definition, found);
    await addNode(run, addCharlie, parts);
    expect(names()).toEqual([found ?? ""]);
    expect(saved.map(({ name, nodes }) => [name, nodes.length])).toEqual([["berlin", 3]]);
  });

  it("when it is destroyed", async () => {
    const { names, run, nodes } = scene(definition, found);
    await removeFromServers(run, definition, nodes, "clean-up");
    expect(names()).toEqual([found ?? ""]);
  });

  it("and are not asked for anything when it is renamed", async () => {
    const { tasks, run, parts } = scene(definition, found);
    const renamed = applyEdits(definition, [{ type: "rename-cluster", name: "munich" }]);
    await changeConf(run, parts, storedOf(definition), renamed, alpha);
    expect(tasks).toEqual([]);
  });

  it("and their views belong to it", () => {
    const view = { ...sampleView(1), clusterName: found };
    expect(isOurs(view, definition, false)).toBe(true);
    expect(isOurs({ ...view, clusterName: "berlin" }, definition, false)).toBe(false);
  });
});

it("a witness knows an adopted cluster by the name in corosync.conf, from the first key to the last", async () => {
  const definition = withWitness(adoptedPair("hacluster", "berlin"), {
    serverId: WITNESS,
    address: "203.0.113.7",
  });
  const { names, tasks, run, nodes, parts } = scene(definition, "hacluster");
  const cluster = { clusterId: ALPHA, nodes, on: alpha, replaces: "hacluster" };
  await attachWitness(run, definition, cluster, parts);
  await detachWitness(run, definition, cluster, parts);
  expect(tasks).toContain("witness.sign-certificate");
  expect(tasks.at(-1)).toBe("witness.retire");
  expect(names()).toEqual(["hacluster"]);
});

it("a cluster without encryption has no key, so none is read for a new node", async () => {
  const { tasks, run, parts } = scene(adoptedPair("shop", "shop"), "shop");
  await addNode(run, addCharlie, parts);
  expect(tasks).toContain("cluster.write-configuration");
  expect(tasks).not.toContain("cluster.read-authkey");
});
