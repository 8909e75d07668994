import { expect, it } from "vitest";
import { ALPHA, sampleDefinition, sampleHost } from "@/server/clusters/sample-reports";
import { addNode } from "@/server/operations/executors/add-node";
import { evictNode } from "@/server/operations/executors/evict-node";
import {
  answering,
  cibOf,
  confOf,
  nameOf,
  partsWith,
  refusal,
  runWith,
  WITNESS,
  witnessed,
} from "@/server/operations/testing/operation-scene";

it("the only running node is not evicted, and the refusal says what to start", async () => {
  const nodeState = (_cluster: string, node: string) => (node === "alpha" ? "up" : "down");
  const parts = partsWith(sampleDefinition, { nodeState });
  const request = { clusterId: ALPHA, node: "alpha", confirmName: "alpha" };
  await expect(evictNode(runWith(), request as never, parts)).rejects.toThrow(/Start another node first/);
});

it("no node is added while another is off, because that one would return with the old list", async () => {
  const run = runWith(answering({}), { isConnected: (serverId) => serverId === ALPHA });
  await expect(addNode(run, { clusterId: ALPHA } as never, partsWith(sampleDefinition))).rejects.toThrow(
    /The agents on beta are not connected/,
  );
});

/** The eviction of beta. The server `failing` loses its agent during the task `at`, and is then shown as `shown`. */
function eviction({ state = "up", witness = false, failing = "alpha", at = "node.standby", shown = "down" }) {
  const definition = witness ? witnessed : sampleDefinition;
  const nodes: Record<string, { state: string }> = { alpha: { state: "up" }, beta: { state } };
  const done: string[] = [];
  let gone = "";
  const runTask = async (server: string, type: string, { on }: { on?: boolean }) => {
    if (type === at) [gone, nodes[failing]] = [failing, { state: shown }];
    if (type === at && at === "cluster.remove") throw new Error("the agent is lost");
    if (type === "cib.read") return { xml: cibOf(definition) };
    if (type === "cluster.read-configuration") return { corosyncConf: confOf(definition) };
    return done.push(`${nameOf(server)}: ${type} ${on}`);
  };
  const run = runWith(runTask, { isConnected: (id) => nameOf(id) !== gone });
  const parts = partsWith(definition, {
    commandNode: async () => (gone === "alpha" ? null : "alpha"),
    stateOf: () => ({ nodes, applications: {}, groups: {} }),
    nodeState: (_cluster: string, node: string) => nodes[node]?.state,
  });
  const request = { clusterId: ALPHA, node: "beta", confirmName: "beta" };
  return { run, done, ended: evictNode(run, request as never, parts) };
}

it.each([
  ["up", ["alpha: node.standby true", "beta: node.standby false"]],
  ["paused", ["alpha: node.standby true"]],
])("a node that was %s stays so if quorum is lost during its drain", async (state, tasks) => {
  const { ended, done } = eviction({ state });
  await expect(ended).rejects.toThrow(/have no quorum/);
  expect(done).toEqual(tasks);
});

it("a witness that cannot return after such a refusal is named in a warning", async () => {
  const { ended, run } = eviction({ witness: true });
  await expect(ended).rejects.toThrow(/have no quorum/);
  expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "witness.left-out" } });
});

it("an eviction that fails while it cleans the server says that the witness has no vote", async () => {
  const { ended, run } = eviction({ witness: true, failing: "beta", at: "cluster.remove" });
  await expect(ended).rejects.toMatchObject(refusal("cluster.not-removed"));
  expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "evict.without-witness" } });
});

it("a running node whose agent goes away after the first check is not evicted (L3)", async () => {
  const { ended, done } = eviction({ failing: "beta", at: "cib.read", shown: "unknown" });
  await expect(ended).rejects.toMatchObject(refusal("node.not-known-down"));
  expect(done).toEqual([]);
});

/** The addition of gamma. The witness's agent is never connected. */
function addition({ hasWitness = false, checkRequest = (_done: string[]) => {} }) {
  const definition = hasWitness ? witnessed : sampleDefinition;
  const answers: Record<string, unknown> = {
    "cib.read": { xml: cibOf(definition) },
    "cluster.read-configuration": { corosyncConf: confOf(definition) },
    "host.report": { ...sampleHost(1), existingCluster: {} },
  };
  const done: string[] = [];
  const runTask = async (_server: string, type: string) => {
    done.push(type);
    return answers[type];
  };
  const parts = partsWith(definition, {
    nodeSettings: [{ checkRequest: () => checkRequest(done) }],
    hostnameOf: () => "gamma",
    stateOf: () => ({ nodes: { alpha: { state: "up" }, beta: { state: "up" } } }),
  });
  const interfaces = Object.fromEntries(
    definition.networks.map(({ name, interfaces: [first] }) => [
      name,
      { adapter: first?.adapter, address: first?.address.replace(/\d+$/, "33") },
    ]),
  );
  const request = {
    clusterId: ALPHA,
    serverId: ALPHA.replace(/..$/, "33"),
    interfaces,
    plugs: {},
    fenceDevices: [],
  };
  const run = runWith(runTask, { isConnected: (id) => id !== WITNESS });
  return addNode(run, request as never, parts);
}

it("no node is added while the witness's agent is away, because the witness could not return", async () => {
  await expect(addition({ hasWitness: true })).rejects.toThrow(/agents on witness are not connected/);
});

it("a feature can still refuse a new node after the installation on its server", async () => {
  const checkRequest = (done: string[]) => {
    if (done.includes("host.report")) throw new Error("a node has failed meanwhile");
  };
  await expect(addition({ checkRequest })).rejects.toThrow("a node has failed meanwhile");
});
