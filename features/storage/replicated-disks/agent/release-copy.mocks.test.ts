import { expect, it, vi } from "vitest";
import { eraseSignatures } from "@/agent/disks/file-system";
import type { TaskContext } from "@/agent/tasks/task-context";
import { newDiskExecutors } from "@/features/storage/replicated-disks/agent/disk-tasks";
import { toProblem } from "@/protocol/problem";

vi.mock("@/agent/disks/file-system");
vi.mock("@/agent/disks/unfinished-disks");
vi.mock("@/features/storage/replicated-disks/agent/end-replication", () => ({
  stopOwnDisk: async () => "/dev/example",
  hasMetadata: async () => false,
  forgetDisk: async () => {},
}));

it("a device without DRBD's signature is not erased, and the task says so (L8)", async () => {
  const released = newDiskExecutors["drbd.release-copy"]({ drbd: "Data", data: "erase" }, {} as TaskContext);
  expect((await released.then(() => null, toProblem))?.code).toBe("disk.not-erased");
  expect(eraseSignatures).not.toHaveBeenCalled();
});
