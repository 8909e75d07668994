import { expect, it } from "vitest";
import { newSharedDiskOperations } from "@/features/storage/shared-disks/server/new-shared-disk";
import type { AgentHub } from "@/server/agents/agent-hub";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import { OperationRun } from "@/server/operations/engine/operation-run";

it.each([
  ["off", { enabled: false, devices: {} }],
  ["unknown", { enabled: null, devices: {} }],
  ["on without a device", { enabled: true, devices: {} }],
])("a shared disk is refused before any agent is asked while fencing is %s", async (_, fencing) => {
  const hub = {} as AgentHub;
  const parts = {
    definitions: { load: async () => ({ definition: sampleDefinition }) },
    stateOf: () => ({ fencing }),
  } as unknown as ExecutorParts;
  const request = {
    id: ALPHA,
    clusterId: ALPHA,
    type: "shared-disk.create",
    name: "Data",
    device: "/dev/sdb",
    mountPoint: "/srv/data",
    reservePercent: 0,
    layout: "lvm",
    fileSystem: "ext4",
    owner: null,
  } as const;
  const { execute } = newSharedDiskOperations({ hub }, async () => {})["shared-disk.create"];
  await expect(execute(new OperationRun(ALPHA, "root", hub, () => {}), request, parts)).rejects.toThrow(
    /working fencing/,
  );
});
