import { expect, it } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { deleteDiskOperations } from "@/features/storage/replicated-disks/server/delete-disk";
import type { Definition } from "@/protocol/definition";
import { toProblem } from "@/protocol/problem";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import { OperationRun } from "@/server/operations/engine/operation-run";

const disk = { group: "Data", minor: 0, mountPoint: "/srv/data" };
const definition = withReplicatedDisk(sampleDefinition, disk);

/** Asks for the deletion of a disk, and returns the problem. No task may run. */
async function refusal(stored: Definition, name: string, away: string[] = []) {
  const hub = { isConnected: (server: string) => !away.includes(server) } as unknown as AgentHub;
  const parts = { definitions: { load: async () => ({ definition: stored }) } } as unknown as ExecutorParts;
  const run = new OperationRun(ALPHA, "root", hub, () => {});
  const request = { id: ALPHA, clusterId: ALPHA, type: "replicated-disk.delete", name } as const;
  const { execute } = deleteDiskOperations["replicated-disk.delete"];
  const { code, params } = toProblem(await execute(run, request, parts).catch((thrown) => thrown));
  return [code, params];
}

it("a group without a replicated disk is not deleted this way", async () => {
  expect(await refusal(definition, "Web")).toEqual(["disk.not-replicated", { disk: "Web" }]);
});

it("a disk is not deleted while a service in its group uses it", async () => {
  const shop = {
    name: "Shop",
    description: "",
    type: "systemd:shop",
    parameters: {},
    dependsOn: [],
    online: true,
    monitorSeconds: 10,
    pendingTimeoutSeconds: null,
  };
  expect(await refusal(withMember(definition, "Data", shop), "Data")).toEqual([
    "disk.in-group",
    { group: "Data", resources: "Shop" },
  ]);
});

it("a disk is not deleted while a node is away, which would keep its part", async () => {
  expect(await refusal(definition, "Data", [BETA])).toEqual(["disk.node-away", { node: "beta" }]);
});
