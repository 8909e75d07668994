import { mkdir, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { awaitMounted, isMounted, requireMounted, whileHeld } from "@/agent/disks/mounts";
import { newestFilesIn } from "@/agent/disks/newest-files";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { readHostKey } from "@/agent/ssh/keys";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import {
  activateFiles,
  applyCopy,
  deleteCopies,
  isHalfApplied,
} from "@/features/storage/remote-site/agent/apply-copy";
import { readFilesTerm, writeFilesTerm } from "@/features/storage/remote-site/agent/files-term";
import { deleteKept, keepFiles } from "@/features/storage/remote-site/agent/kept-files";
import { acceptFrom, forgetLinks, requireRrsync } from "@/features/storage/remote-site/agent/link-keys";
import { copiesFolder } from "@/features/storage/remote-site/agent/received-copies";
import { grantTicket } from "@/features/storage/remote-site/agent/site-ticket";
import type { remoteSiteTasks } from "@/features/storage/remote-site/protocol";
import { SNAPSHOT_FOLDER } from "@/features/storage/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

async function mountedDisk(resource: string) {
  const disk = await requireClusterDisk(resource);
  await requireMounted(disk);
  return disk;
}

/** Creates the folder of copies on the mounted disk. */
async function makeCopiesFolder({ id, resource }: { id: string; resource: string }) {
  const disk = await mountedDisk(resource);
  const folder = copiesFolder(disk, id);
  await makePrivateFolder(dirname(folder));
  await mkdir(folder, { recursive: true });
}

async function diskOfJob(resource: string, context: TaskContext) {
  const disk = await requireClusterDisk(resource);
  await awaitMounted(disk, context);
  return disk;
}

export const remoteSiteExecutors: { [Type in keyof typeof remoteSiteTasks]: Executor<Type> } = {
  async "remote-site.host-key"() {
    const hostKey = await readHostKey();
    if (!hostKey) throw problemError({ code: "site.no-ssh" });
    requireRrsync();
    return { hostKey };
  },
  async "remote-site.authorize"({ id, resource, keys, hosts, narrows = false }) {
    const disk = await requireClusterDisk(resource);
    await acceptFrom(
      disk,
      id,
      keys.map((publicKey, i) => ({ publicKey, host: hosts?.[i] })),
      narrows,
    );
    if (keys.length > 0 && (await isMounted(disk))) await makeCopiesFolder({ id, resource });
    return {};
  },
  async "remote-site.forget"({ id, resource }) {
    await forgetLinks((link) => link === id);
    const disk = await requireClusterDisk(resource);
    if (await isMounted(disk)) await writeFilesTerm(disk, id, null);
    return {};
  },
  "remote-site.grant": ({ id }) => grantTicket(id).then(() => ({})),
  async "remote-site.read-term"({ id, resource }) {
    const disk = await mountedDisk(resource);
    return { files: await readFilesTerm(disk, id), isHalfApplied: await isHalfApplied(disk.mountPoint, id) };
  },
  async "remote-site.read-files"({ resource }) {
    const folder = await realpath((await mountedDisk(resource)).mountPoint);
    return newestFilesIn(folder, join(folder, SNAPSHOT_FOLDER));
  },
  async "remote-site.write-term"({ id, resource, files }) {
    const disk = await mountedDisk(resource);
    if (files?.role === "active") await activateFiles(disk.mountPoint, id);
    await writeFilesTerm(disk, id, files);
    return {};
  },
  async "remote-site.apply-copy"({ term, ...link }, context) {
    const disk = await diskOfJob(link.resource, context);
    await whileHeld(disk, async (root) => {
      const files = await readFilesTerm(disk, link.id);
      if (files?.role === "active" && (term === undefined || files.term >= term))
        throw problemError({ code: "site.copy-older" });
      await makePrivateFolder(join(root, SNAPSHOT_FOLDER));
      await whileHeld(disk, (held) => applyCopy({ root, held }, link, context), SNAPSHOT_FOLDER);
    });
    return {};
  },
  async "remote-site.delete-copies"(link, context) {
    const disk = await diskOfJob(link.resource, context);
    await makeCopiesFolder(link);
    await whileHeld(disk, (root) => deleteCopies(root, link.id));
    return {};
  },
  async "remote-site.keep-files"({ resource }) {
    await whileHeld(await requireClusterDisk(resource), keepFiles);
    return {};
  },
  async "remote-site.delete-kept-files"({ resource, folder }, context) {
    await whileHeld(await diskOfJob(resource, context), (root) => deleteKept(root, folder));
    return {};
  },
};
