import { expect, it } from "vitest";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { type ClusterParts, participantsOf } from "@/server/operations/engine/commander";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { destroyCluster, removeFromServers } from "@/server/operations/executors/remove-cluster";

/** A run whose agents do everything they are asked; `away` is not connected. */
function runWithout(away?: string) {
  const hub = { isConnected: (server: string) => server !== away, runTask: async () => ({}) };
  return new OperationRun(ALPHA, "root", hub as unknown as AgentHub, () => {});
}
const stepsOf = (run: OperationRun) =>
  run.steps.map(({ title, section, state }) => [section, title.code, state]);

it("a destroyed cluster is cleaned up on its servers, which is not shown as a rollback", async () => {
  const run = runWithout(BETA);
  const removed: string[] = [];
  const parts = {
    definitions: {
      load: async () => ({ clusterId: ALPHA, definition: sampleDefinition }),
      remove: async (id: string) => void removed.push(id),
    },
    nodeSettings: [],
    lifecycles: {},
    stateOf: () => null,
  } as unknown as ClusterParts;
  const request = { id: ALPHA, type: "cluster.destroy", clusterId: ALPHA, reason: "" } as const;
  await destroyCluster(run, { ...request, confirmName: sampleDefinition.name }, parts);
  expect(stepsOf(run)).toEqual([
    ["section.clean-up", "step.clean-up", "succeeded"],
    ["section.clean-up", "step.clean-up", "warning"],
  ]);
  expect(removed).toEqual([ALPHA]);
});

it("what a failed creation left is removed as a rollback", async () => {
  const run = runWithout();
  await removeFromServers(run, sampleDefinition, participantsOf(sampleDefinition), "undo");
  expect(stepsOf(run)[0]).toEqual(["section.undo", "step.remove-configuration", "succeeded"]);
});
