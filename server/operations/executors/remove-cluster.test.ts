import { describe, expect, it, vi } from "vitest";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { destroyCluster, removeFromServers } from "@/server/operations/executors/remove-cluster";
import {
  answering,
  cibOf,
  confOf,
  nameOf,
  partsWith,
  refusal,
  runWith,
} from "@/server/operations/testing/operation-scene";

const request = {
  id: ALPHA,
  type: "cluster.destroy",
  clusterId: ALPHA,
  confirmName: "Shop",
  reason: "",
} as const;
const isConnected = (server: string) => server !== BETA;
const stepsOf = (run: OperationRun) =>
  run.steps.map(({ title, section, state }) => [section, title.code, state]);

it("a destroyed cluster is cleaned up on its servers, which is not shown as a rollback", async () => {
  const tasks: string[] = [];
  const run = runWith(async (server, type) => tasks.push(`${nameOf(server)}: ${type}`), { isConnected });
  const removed: string[] = [];
  const parts = partsWith(sampleDefinition, {
    definitions: { remove: async (id: string) => void removed.push(id) },
    recordDeparture: async ({ serverId }: { serverId: string }) => void removed.push(serverId),
  });
  await destroyCluster(run, request, parts);
  expect(stepsOf(run)).toEqual([
    ["section.clean-up", "step.clean-up", "succeeded"],
    ["section.clean-up", "step.clean-up", "warning"],
  ]);
  expect(run.steps.map(({ node }) => node)).toEqual(["alpha", "beta"]);
  expect(tasks).toEqual(["alpha: cluster.read-configuration", "alpha: cluster.remove"]);
  expect(removed).toEqual([BETA, ALPHA]);
});

it("nothing is destroyed without the typed name", async () => {
  const [runTask, remove] = [vi.fn(), vi.fn()];
  const parts = partsWith(sampleDefinition, { definitions: { remove } });
  const destroyed = destroyCluster(runWith(runTask), { ...request, confirmName: "shop" }, parts);
  await expect(destroyed).rejects.toMatchObject(refusal("name.not-confirmed"));
  expect([runTask.mock.calls, remove.mock.calls]).toEqual([[], []]);
});

it("a cluster is not destroyed while a node runs with another release's agent (L3)", async () => {
  const run = runWith(answering({}), { isConnected, isReachable: () => true });
  await expect(destroyCluster(run, request, partsWith(sampleDefinition))).rejects.toMatchObject({
    problem: { code: "agent.not-understood", params: { server: "beta" } },
  });
  expect(run.steps).toEqual([]);
});

it("what a failed creation left is removed as a rollback", async () => {
  const run = runWith();
  await removeFromServers(run, sampleDefinition, participantsOf(sampleDefinition), "undo");
  expect(stepsOf(run)[0]).toEqual(["section.undo", "step.remove-configuration", "succeeded"]);
});

describe("a cluster with replicated data", () => {
  const definition = withReplicatedDisk(sampleDefinition, {
    group: "Data",
    minor: 0,
    mountPoint: "/srv/data",
  });
  const copies = [{ standing: "newest" }, { standing: "current" }];

  /** Returns the tasks that change something, and the warnings. */
  async function destroy(commandNode: string | null) {
    const tasks: [string, object][] = [];
    const runTask = async (_server: string, type: string, input: object) => {
      if (type === "cib.read") return { xml: cibOf(definition), epoch: "0.1.0" };
      if (type === "cluster.read-configuration") return { corosyncConf: confOf(definition) };
      tasks.push([type, input]);
      return {};
    };
    const run = runWith(runTask);
    const parts = partsWith(definition, {
      definitions: { remove: async () => {} },
      commandNode: async () => commandNode,
      stateOf: () => ({
        applications: { Data: { dataSets: [{ resource: "Data-Copy", places: "nodes", copies }] } },
      }),
    });
    await destroyCluster(run, request, parts);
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
