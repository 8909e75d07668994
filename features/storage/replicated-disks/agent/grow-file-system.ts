import { statfs } from "node:fs/promises";
import { readSuperblock, signaturesOn } from "@/agent/disks/file-system";
import { mountPointsOf } from "@/agent/disks/mounts";
import { runCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";

interface Growable {
  bytes: number;
  /** Grows the file system to the size of its device. */
  grow(timeoutMs: number): Promise<unknown>;
}

/** The mounted file system on a device. */
export async function growableOn(device: string, disk: string): Promise<Growable> {
  const by =
    (program: string, ...args: string[]) =>
    (timeoutMs: number) =>
      runCommand(program, args, { timeoutMs });
  const [folder] = await mountPointsOf(device);
  if (!folder) throw problemError({ code: "disk.not-mounted", params: { disk } });
  const [type] = await signaturesOn(device);
  if (type === "btrfs") {
    const { blocks, bsize } = await statfs(folder);
    return { bytes: blocks * bsize, grow: by("btrfs", "filesystem", "resize", "max", folder) };
  }
  if (type === "xfs") {
    const { stdout } = await runCommand("xfs_growfs", ["-n", folder]);
    const [, size, blocks] = /^data\s*=\s*bsize=(\d+)\s+blocks=(\d+)/m.exec(stdout) ?? [];
    return { bytes: Number(size) * Number(blocks), grow: by("xfs_growfs", folder) };
  }
  return { bytes: (await readSuperblock(device)).bytes, grow: by("resize2fs", device) };
}
