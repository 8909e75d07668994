import { mkdir, readdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { isMounted } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { withoutHanging } from "@/agent/disks/without-hanging";
import { removeTrees } from "@/agent/remove-trees";
import { runCommand } from "@/agent/run-command";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { type KeptFiles, keptFolderSchema, remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { SNAPSHOT_FOLDER, stampOf } from "@/features/storage/snapshots/protocol";

// A demoted site's files are kept as files: a classic LVM snapshot would overflow with the first copy that arrives.

/** Ends the name of a folder that still waits for its files. Until a copy is applied, the site can take over with them. */
const PENDING = ".pending";

/** Another program reads the folder, because Pacemaker kills every process that keeps a disk busy. */
export async function keptIn(root: string): Promise<KeptFiles[]> {
  const { stdout } = await runCommand("ls", [join(root, SNAPSHOT_FOLDER)], { timeoutMs: 0 });
  return stdout.split("\n").flatMap((name) => {
    const folder = keptFolderSchema.safeParse(name.replace(PENDING, "")).data;
    const isMoved = name === folder;
    return folder ? [{ folder, isMoved, path: isMoved ? join(root, SNAPSHOT_FOLDER, folder) : root }] : [];
  });
}

/** The folder that waits for the disk's files. */
export async function pendingFolder(root: string): Promise<string | undefined> {
  const parent = await makePrivateFolder(join(root, SNAPSHOT_FOLDER));
  const pending = (await keptIn(root)).find(({ isMoved }) => !isMoved);
  return pending && join(parent, pending.folder + PENDING);
}

export const flush = (root: string) => runCommand("sync", ["--file-system", root], { timeoutMs: 0 });

export async function keepFiles(root: string): Promise<void> {
  if (!(await pendingFolder(root)))
    await mkdir(join(root, SNAPSHOT_FOLDER, `kept-${stampOf(Date.now())}${PENDING}`));
  await flush(root);
}

/** Takes no space, and can be repeated. */
export async function moveFilesInto(pending: string, root: string): Promise<void> {
  // Names need not be UTF-8.
  const below = (folder: string, name: Buffer) => Buffer.concat([Buffer.from(`${folder}/`), name]);
  for (const name of await readdir(root, "buffer"))
    if (![SNAPSHOT_FOLDER, "lost+found"].includes(String(name)))
      await rename(below(root, name), below(pending, name)).catch((error: NodeJS.ErrnoException) => {
        // A mount point is not a part of this disk, and an immutable file cannot be replaced either.
        if (error.code !== "EBUSY" && error.code !== "EPERM") throw error;
      });
  await flush(root);
  await rename(pending, pending.slice(0, -PENDING.length));
  await flush(root);
}

/** Files that are still in place stay there until the next copy replaces them. */
export async function deleteKept(root: string, folder: string): Promise<void> {
  const path = join(await makePrivateFolder(join(root, SNAPSHOT_FOLDER)), folder);
  await removeTrees(path, path + PENDING);
}

export const readKeptSiteFiles = withoutHanging(async () => {
  const found: (KeptFiles & { resource: string })[] = [];
  for (const disk of await readClusterDisks())
    if (settingsOf(disk, remoteSiteJob) && (await isMounted(disk)))
      for (const kept of await keptIn(disk.mountPoint).catch(() => []))
        found.push({ resource: disk.resource, ...kept });
  return found;
});
