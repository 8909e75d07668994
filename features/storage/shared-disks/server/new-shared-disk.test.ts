import { expect, it } from "vitest";
import { newSharedDiskOperations } from "@/features/storage/shared-disks/server/new-shared-disk";
import { ids, noTask, partsWith, runWith } from "@/features/storage/testing/operation";
import { sampleDefinition } from "@/server/clusters/sample-reports";

it.each([
  ["off", { enabled: false, devices: {} }],
  ["unknown", { enabled: null, devices: {} }],
  ["on without a device", { enabled: true, devices: {} }],
])("a shared disk is refused before any agent is asked while fencing is %s", async (_, fencing) => {
  const parts = partsWith(sampleDefinition, { stateOf: () => ({ fencing }) });
  const request = {
    ...ids,
    type: "shared-disk.create",
    name: "Data",
    device: "/dev/sdb",
    mountPoint: "/srv/data",
    reservePercent: 0,
    layout: "lvm",
    fileSystem: "ext4",
    owner: null,
  } as const;
  const { execute } = newSharedDiskOperations({ hub: {} as never }, async () => {})["shared-disk.create"];
  await expect(execute(runWith(noTask), request, parts)).rejects.toThrow(/working fencing/);
});
