import { expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { addNode, evictNode } from "@/server/operations/executors/change-membership";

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

it.each([
  ["up", [true, false]],
  ["paused", [true]],
])("a node that was %s stays as it was if its partner fails during the drain", async (state, standbys) => {
  const nodes = { alpha: { state: "up" }, beta: { state } };
  const { corosyncConf, configuration } = compile(sampleDefinition, "masked");
  const set: boolean[] = [];
  const runTask = async (_server: string, type: string, { on }: { on: boolean }) => {
    if (type === "cib.read") return { xml: `<cib>${configuration}</cib>` };
    if (type === "cluster.read-configuration") return { corosyncConf };
    expect(type).toBe("node.standby");
    nodes.alpha.state = "down";
    return set.push(on);
  };
  const run = new OperationRun(ALPHA, "root", { isConnected: () => true, runTask } as never, () => {});
  const parts = {
    definitions: {
      load: async () => ({ clusterId: ALPHA, definition: sampleDefinition, secrets: "masked" }),
    },
    lifecycles: {},
    commandNode: async () => "beta",
    stateOf: () => ({ nodes, applications: {}, groups: {} }),
    nodeState: (_cluster: string, node: "alpha" | "beta") => nodes[node].state,
  };
  const request = { clusterId: ALPHA, node: "beta", confirmName: "beta" };
  await expect(evictNode(run, request as never, parts as never)).rejects.toThrow(/no vote from alpha/);
  expect(set).toEqual(standbys);
});
