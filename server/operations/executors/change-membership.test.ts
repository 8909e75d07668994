import { expect, it } from "vitest";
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
