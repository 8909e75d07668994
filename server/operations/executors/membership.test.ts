import { expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { withWitness } from "@/compiler/editing/edit-witness";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, sampleDefinition, sampleHost } from "@/server/clusters/sample-reports";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { addNode } from "@/server/operations/executors/add-node";
import { evictNode } from "@/server/operations/executors/evict-node";

it("the only running node is not evicted, and the refusal says what to start", async () => {
  const run = new OperationRun(ALPHA, "root", { isConnected: () => true } as unknown as AgentHub, () => {});
  const parts = {
    definitions: { load: async () => ({ clusterId: ALPHA, definition: sampleDefinition }) },
    commandNode: async () => "alpha",
    stateOf: () => null,
    nodeState: (_cluster: string, node: string) => (node === "alpha" ? "up" : "down"),
  };
  const request = { clusterId: ALPHA, node: "alpha", confirmName: "alpha" };
  await expect(evictNode(run, request as never, parts as never)).rejects.toThrow(/Start another node first/);
});

it("no node is added while another is off, because that one would return with the old list", async () => {
  const hub = { isConnected: (serverId: string) => serverId === ALPHA } as unknown as AgentHub;
  const run = new OperationRun(ALPHA, "root", hub, () => {});
  const parts = { definitions: { load: async () => ({ clusterId: ALPHA, definition: sampleDefinition }) } };
  await expect(addNode(run, { clusterId: ALPHA } as never, parts as never)).rejects.toThrow(
    /The agents on beta are not connected/,
  );
});

/** The eviction of beta. The server `failing` loses its agent during the task `at`, and is then shown as `shown`. */
function eviction({ state = "up", witness = false, failing = "alpha", at = "node.standby", shown = "down" }) {
  const servers = [...sampleDefinition.nodes, { name: "witness", serverId: ALPHA.replace(/..$/, "77") }];
  const { serverId = "" } = servers.at(-1) ?? {};
  const definition = withWitness(sampleDefinition, witness ? { serverId, address: "203.0.113.7" } : null);
  const nameOf = (id: string) => servers.find((each) => each.serverId === id)?.name ?? "";
  const nodes: Record<string, { state: string }> = { alpha: { state: "up" }, beta: { state } };
  const { corosyncConf, configuration } = compile(definition, "masked");
  const done: string[] = [];
  let gone = "";
  const runTask = async (server: string, type: string, { on }: { on?: boolean }) => {
    if (type === at) [gone, nodes[failing]] = [failing, { state: shown }];
    if (type === at && at === "cluster.remove") throw new Error("the agent is lost");
    if (type === "cib.read") return { xml: `<cib>${configuration}</cib>` };
    if (type === "cluster.read-configuration") return { corosyncConf };
    return done.push(`${nameOf(server)}: ${type} ${on}`);
  };
  const hub = { isConnected: (id: string) => nameOf(id) !== gone, runTask };
  const run = new OperationRun(ALPHA, "root", hub as never, () => {});
  const parts = {
    definitions: { load: async () => ({ clusterId: ALPHA, definition, secrets: "masked" }) },
    lifecycles: {},
    participant: () => servers.at(-1),
    commandNode: async () => (gone === "alpha" ? null : "alpha"),
    stateOf: () => ({ nodes, applications: {}, groups: {} }),
    nodeState: (_cluster: string, node: string) => nodes[node]?.state,
  };
  const request = { clusterId: ALPHA, node: "beta", confirmName: "beta" };
  return { run, done, ended: evictNode(run, request as never, parts as never) };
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
  await expect(ended).rejects.toMatchObject({ problem: { code: "cluster.not-removed" } });
  expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "evict.without-witness" } });
});

it("a running node whose agent goes away after the first check is not evicted (L3)", async () => {
  const { ended, done } = eviction({ failing: "beta", at: "cib.read", shown: "unknown" });
  await expect(ended).rejects.toMatchObject({ problem: { code: "node.not-known-down" } });
  expect(done).toEqual([]);
});

/** The addition of gamma. The witness's agent is never connected. */
function addition({ hasWitness = false, checkRequest = (_done: string[]) => {} }) {
  const witness = { name: "judge", serverId: ALPHA.replace(/..$/, "77") };
  const decided = hasWitness ? { serverId: witness.serverId, address: "203.0.113.7" } : null;
  const definition = withWitness(sampleDefinition, decided);
  const { corosyncConf, configuration } = compile(definition, "masked");
  const answers: Record<string, unknown> = {
    "cib.read": { xml: `<cib>${configuration}</cib>` },
    "cluster.read-configuration": { corosyncConf },
    "host.report": { ...sampleHost(1), existingCluster: {} },
  };
  const done: string[] = [];
  const hub = {
    isConnected: (id: string) => id !== witness.serverId,
    runTask: async (_server: string, type: string) => {
      done.push(type);
      return answers[type];
    },
  };
  const parts = {
    definitions: { load: async () => ({ clusterId: ALPHA, definition, secrets: "masked" }) },
    nodeSettings: [{ checkRequest: () => checkRequest(done) }],
    participant: () => witness,
    hostnameOf: () => "gamma",
    commandNode: async () => "alpha",
    stateOf: () => ({ nodes: { alpha: { state: "up" }, beta: { state: "up" } } }),
  };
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
  const run = new OperationRun(ALPHA, "root", hub as never, () => {});
  return addNode(run, request as never, parts as never);
}

it("no node is added while the witness's agent is away, because the witness could not return", async () => {
  await expect(addition({ hasWitness: true })).rejects.toThrow(/agents on judge are not connected/);
});

it("a feature can still refuse a new node after the installation on its server", async () => {
  const checkRequest = (done: string[]) => {
    if (done.includes("host.report")) throw new Error("a node has failed meanwhile");
  };
  await expect(addition({ checkRequest })).rejects.toThrow("a node has failed meanwhile");
});
