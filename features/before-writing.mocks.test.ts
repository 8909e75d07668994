import { hostname } from "node:os";
import { expect, it, vi } from "vitest";
import { requireEmpty } from "@/agent/disks/empty-disk";
import { runCommand } from "@/agent/run-command";
import { newDiskExecutors } from "@/features/storage/replicated-disks/agent/disk-tasks";
import { upkeepExecutors } from "@/features/storage/replicated-disks/agent/upkeep-tasks";
import { sharedDiskExecutors } from "@/features/storage/shared-disks/agent/volume-tasks";

vi.mock("@/agent/run-command");
vi.mock("@/agent/disks/empty-disk");
vi.mock("@/agent/disks/persistent-name");
vi.mock("@/agent/disks/unfinished-disks");
vi.mock("@/agent/pacemaker/crm-resource", () => ({ waitUntilSettled: async () => {} }));
vi.mock("@/features/storage/replicated-disks/agent/disk-check");
vi.mock("@/features/storage/replicated-disks/agent/own-file");
vi.mock("@/features/storage/replicated-disks/agent/volumes", () => ({ volumesIfUp: async () => [] }));

const device = "/dev/none";
const input = {
  name: "Data",
  drbd: "Data",
  device,
  copies: [{ hostname: hostname(), device }],
  sectorBytes: 512,
} as never;

it.each([
  ["a shared disk", sharedDiskExecutors["shared-disk.format"]],
  ["a replicated disk", newDiskExecutors["drbd.make-copy"]],
  ["a replacement", upkeepExecutors["drbd.replace"]],
])("%s that was filled after its check is not written to (L4)", async (_, write) => {
  vi.mocked(requireEmpty).mockRejectedValue(new Error("not empty"));
  await expect(write(input, {} as never)).rejects.toThrow("not empty");
  expect(runCommand).not.toHaveBeenCalled();
});

it("a replacement with another sector size is not written to", async () => {
  vi.mocked(requireEmpty).mockResolvedValue({ sectorBytes: 4096 } as never);
  await expect(upkeepExecutors["drbd.replace"](input, {} as never)).rejects.toThrow(/512.*4096/);
  expect(runCommand).not.toHaveBeenCalled();
});
