import { describe, expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { participantsOf } from "@/server/operations/engine/commander";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { destroyCluster, removeFromServers } from "@/server/operations/executors/remove-cluster";
import type { RevokingParts } from "@/server/operations/steps/revoke-servers";

/** A run whose agents do everything they are asked; `away` is not connected, or has another release's agent. */
function runWithout(away?: string, hasOtherAgent = false) {
  const hub = {
    isConnected: (server: string) => server !== away,
    isReachable: (server: string) => server !== away || hasOtherAgent,
    runTask: async () => ({}),
  };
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
    recordDeparture: async ({ serverId }: { serverId: string }) => void removed.push(serverId),
  } as unknown as RevokingParts;
  const request = { id: ALPHA, type: "cluster.destroy", clusterId: ALPHA, reason: "" } as const;
  await destroyCluster(run, { ...request, confirmName: sampleDefinition.name }, parts);
  expect(stepsOf(run)).toEqual([
    ["section.clean-up", "step.clean-up", "succeeded"],
    ["section.clean-up", "step.clean-up", "warning"],
  ]);
  expect(removed).toEqual([BETA, ALPHA]);
});

it("a cluster is not destroyed while a node runs with another release's agent (L3)", async () => {
  const run = runWithout(BETA, true);
  const parts = { definitions: { load: async () => ({ clusterId: ALPHA, definition: sampleDefinition }) } };
  const request = { id: ALPHA, type: "cluster.destroy", clusterId: ALPHA, reason: "" } as const;
  await expect(
    destroyCluster(
      run,
      { ...request, confirmName: sampleDefinition.name },
      parts as unknown as RevokingParts,
    ),
  ).rejects.toMatchObject({ problem: { code: "agent.not-understood", params: { server: "beta" } } });
  expect(run.steps).toEqual([]);
});

it("what a failed creation left is removed as a rollback", async () => {
  const run = runWithout();
  await removeFromServers(run, sampleDefinition, participantsOf(sampleDefinition), "undo");
  expect(stepsOf(run)[0]).toEqual(["section.undo", "step.remove-configuration", "succeeded"]);
});

describe("a cluster with replicated data", () => {
  const definition = withReplicatedDisk(sampleDefinition, {
    group: "Data",
    minor: 0,
    mountPoint: "/srv/data",
  });
  const { configuration, corosyncConf } = compile(definition, "masked");
  const copies = [{ standing: "newest" }, { standing: "current" }];

  /** Returns the tasks that change something, and the warnings. */
  async function destroy(commandNode: string | null) {
    const tasks: [string, object][] = [];
    const runTask = async (_server: string, type: string, input: object) => {
      if (type === "cib.read") return { xml: `<cib>${configuration}</cib>`, epoch: "0.1.0" };
      if (type === "cluster.read-configuration") return { corosyncConf };
      tasks.push([type, input]);
      return {};
    };
    const hub = { isConnected: () => true, isReachable: () => true, runTask };
    const run = new OperationRun(ALPHA, "root", hub as unknown as AgentHub, () => {});
    const parts = {
      definitions: {
        load: async () => ({ clusterId: ALPHA, definition, secrets: "masked" }),
        remove: async () => {},
      },
      nodeSettings: [],
      lifecycles: {},
      commandNode: async () => commandNode,
      stateOf: () => ({
        applications: { Data: { dataSets: [{ resource: "Data-Copy", places: "nodes", copies }] } },
      }),
    } as unknown as RevokingParts;
    const request = { id: ALPHA, type: "cluster.destroy", clusterId: ALPHA, reason: "" } as const;
    await destroyCluster(run, { ...request, confirmName: definition.name }, parts);
    return { tasks, warnings: run.steps.flatMap(({ finding }) => finding?.code ?? []) };
  }
  const removal = ["cluster.remove", expect.objectContaining({ seconds: 300 })];

  it("stops writing before any node stops, and its services get minutes to stop (L6)", async () => {
    expect(await destroy("alpha")).toEqual({
      tasks: [
        ["cib.apply", { configuration: expect.stringContaining('"Stopped"'), guard: "0.1" }],
        ["resources.wait", expect.objectContaining({ inactive: ["Data-Copy"] })],
        removal,
        removal,
      ],
      warnings: [],
    });
  });

  it("is destroyed without quorum too, with a warning about the last writes", async () => {
    expect(await destroy(null)).toEqual({ tasks: [removal, removal], warnings: ["remove.not-stopped"] });
  });
});
