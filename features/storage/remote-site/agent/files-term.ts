import { dirname } from "node:path";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { isMounted } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { withoutHanging } from "@/agent/disks/without-hanging";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { copiesFolder } from "@/features/storage/remote-site/agent/received-copies";
import { type FilesTerm, filesTermSchema, remoteSiteJob } from "@/features/storage/remote-site/protocol";

/** Beside the folder of copies: it is never copied, and the other site's key cannot reach it. */
const fileOf = (disk: ClusterDisk, link: string): string => `${copiesFolder(disk, link)}.term`;

/** null: an older agent made the link, and no role has changed since. Read by another program, like the copies. */
export async function readFilesTerm(disk: ClusterDisk, link: string): Promise<FilesTerm | null> {
  const { stdout, stderr, exitCode } = await runCommand("cat", [fileOf(disk, link)], { accept: "any" });
  if (exitCode === 0) return filesTermSchema.parse(JSON.parse(stdout));
  if (stderr.includes("No such file")) return null;
  throw new Error(stderr.trim());
}

export async function writeFilesTerm(disk: ClusterDisk, link: string, term: FilesTerm | null): Promise<void> {
  const file = fileOf(disk, link);
  await makePrivateFolder(dirname(file));
  if (term) await writeAtomically(file, JSON.stringify(term), 0o600);
  else await runCommand("rm", ["--force", file]);
}

export const readSiteFiles = withoutHanging(async () => {
  const found: (FilesTerm & { resource: string })[] = [];
  for (const disk of await readClusterDisks()) {
    const link = settingsOf(disk, remoteSiteJob);
    const term = link && (await isMounted(disk)) && (await readFilesTerm(disk, link.id).catch(() => null));
    if (term) found.push({ resource: disk.resource, ...term });
  }
  return found;
});
