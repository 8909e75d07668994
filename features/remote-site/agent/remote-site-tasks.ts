import { mkdir, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { isMounted, requireMounted } from "@/agent/disks/mounts";
import { newestFilesIn } from "@/agent/disks/newest-files";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { runCommand } from "@/agent/run-command";
import { readHostKey } from "@/agent/ssh/keys";
import type { Executor } from "@/agent/tasks/task-context";
import { readFilesTerm, writeFilesTerm } from "@/features/remote-site/agent/files-term";
import { acceptFrom, forgetLinks } from "@/features/remote-site/agent/link-keys";
import { copiesFolder, newestCopy } from "@/features/remote-site/agent/received-copies";
import type { remoteSiteTasks } from "@/features/remote-site/protocol";
import { RSYNC_COPY, RSYNC_EXACT_TIMES, SNAPSHOT_FOLDER } from "@/features/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

async function mountedDisk(resource: string) {
  const disk = await requireClusterDisk(resource);
  await requireMounted(disk);
  return disk;
}

/** The mounted disk, and its folder of copies. */
async function openCopies({ id, resource }: { id: string; resource: string }) {
  const disk = await mountedDisk(resource);
  const folder = copiesFolder(disk, id);
  await makePrivateFolder(dirname(folder));
  await mkdir(folder, { recursive: true });
  return { disk, folder };
}

export const remoteSiteExecutors: { [Type in keyof typeof remoteSiteTasks]: Executor<Type> } = {
  async "remote-site.host-key"() {
    const hostKey = await readHostKey();
    if (!hostKey) throw problemError({ code: "site.no-ssh" });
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
    if (keys.length > 0 && (await isMounted(disk))) await openCopies({ id, resource });
    return {};
  },
  async "remote-site.forget"({ id, resource }) {
    await forgetLinks((link) => link === id);
    const disk = await requireClusterDisk(resource);
    if (await isMounted(disk)) await writeFilesTerm(disk, id, null);
    return {};
  },
  async "remote-site.read-term"({ id, resource }) {
    return { files: await readFilesTerm(await mountedDisk(resource), id) };
  },
  async "remote-site.read-files"({ resource }) {
    const folder = await realpath((await mountedDisk(resource)).mountPoint);
    return newestFilesIn(folder, join(folder, SNAPSHOT_FOLDER));
  },
  async "remote-site.write-term"({ id, resource, files }) {
    await writeFilesTerm(await mountedDisk(resource), id, files);
    return {};
  },
  async "remote-site.apply-copy"({ term, ...link }, context) {
    const { disk, folder } = await openCopies(link);
    const files = await readFilesTerm(disk, link.id);
    if (files?.role === "active" && (term === undefined || files.term >= term))
      throw problemError({ code: "site.copy-older" });
    const copy = await newestCopy(folder);
    if (!copy) throw problemError({ code: "site.no-copy" });
    await runCommand(
      "rsync",
      [
        ...RSYNC_COPY,
        RSYNC_EXACT_TIMES,
        "--delete",
        "--one-file-system",
        join(folder, copy, "/"),
        disk.mountPoint,
      ],
      { timeoutMs: context.remainingMs() },
    );
    await runCommand("sync", ["--file-system", disk.mountPoint], { timeoutMs: context.remainingMs() });
    return {};
  },
  async "remote-site.delete-copies"(link, context) {
    const { folder } = await openCopies(link);
    const options = { timeoutMs: context.remainingMs() };
    // The marks first, so that a half-deleted copy never counts as complete.
    await runCommand("find", [folder, "-maxdepth", "1", "-type", "f", "-delete"], options);
    await runCommand("rm", ["--recursive", "--force", "--one-file-system", folder], options);
    return {};
  },
};
