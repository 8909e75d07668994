import { join } from "node:path";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { isMounted } from "@/agent/disks/mounts";
import { withoutHanging } from "@/agent/disks/without-hanging";
import { runCommand } from "@/agent/run-command";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { COMPLETE, copiesAmong, SNAPSHOT_FOLDER, timeOf } from "@/features/storage/snapshots/protocol";

/** On the disk itself, so that the copies follow it from node to node. */
export const copiesFolder = ({ mountPoint }: Pick<ClusterDisk, "mountPoint">, link: string): string =>
  join(mountPoint, SNAPSHOT_FOLDER, link);

/**
 * Another program reads the folder, because Pacemaker kills every process that keeps a disk busy. Only a real directory is a
 * copy: the sender can also store a link to any directory of this node.
 */
export async function newestCopy(folder: string): Promise<string | undefined> {
  const kinds = ["(", "-type", "d", "-o", "-type", "f", "-name", `*${COMPLETE}`, ")"];
  const args = [folder, "-mindepth", "1", "-maxdepth", "1", ...kinds, "-printf", "%f\\0"];
  const { stdout } = await runCommand("find", args, { accept: "any" });
  return copiesAmong(stdout.split("\0"))
    .filter(({ isComplete }) => isComplete)
    .at(-1)?.name;
}

export const readReceivedCopies = withoutHanging(async () => {
  const found: { resource: string; at: number }[] = [];
  for (const disk of await readClusterDisks()) {
    const link = settingsOf(disk, remoteSiteJob);
    const copy =
      link?.role === "standby" && (await isMounted(disk)) && (await newestCopy(copiesFolder(disk, link.id)));
    if (copy) found.push({ resource: disk.resource, at: timeOf(copy) });
  }
  return found;
});
