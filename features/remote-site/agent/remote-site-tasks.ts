import { mkdir, readFile, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { isMounted, requireMounted } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { runCommand } from "@/agent/run-command";
import { withLinkKeys } from "@/agent/ssh/authorized-keys";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { copiesFolder, newestCopy } from "@/features/remote-site/agent/received-copies";
import type { remoteSiteTasks } from "@/features/remote-site/protocol";
import { RSYNC_COPY, RSYNC_EXACT_TIMES } from "@/features/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

const AUTHORIZED_KEYS = "/root/.ssh/authorized_keys";

const readIfPresent = (file: string): Promise<string> =>
  readFile(file, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return "";
    throw error;
  });

/** The mounted disk, and its folder of copies. */
async function openCopies({ id, resource }: { id: string; resource: string }) {
  const disk = await requireClusterDisk(resource);
  await requireMounted(disk);
  const folder = copiesFolder(disk, id);
  await makePrivateFolder(dirname(folder));
  await mkdir(folder, { recursive: true });
  return { disk, folder };
}

export const remoteSiteExecutors: { [Type in keyof typeof remoteSiteTasks]: Executor<Type> } = {
  async "remote-site.host-key"() {
    const hostKey = /^\S+ \S+/.exec(await readIfPresent("/etc/ssh/ssh_host_ed25519_key.pub"))?.[0];
    if (!hostKey) throw problemError({ code: "site.no-ssh" });
    return { hostKey };
  },
  async "remote-site.authorize"({ id, resource, keys }) {
    const disk = await requireClusterDisk(resource);
    const folder = copiesFolder(disk, id);
    // The SSH server passes the folder to a shell.
    if (!/^[\w./-]+$/.test(folder))
      throw problemError({ code: "site.odd-mount-point", params: { mountPoint: disk.mountPoint } });
    if (keys.length > 0 && (await isMounted(disk))) await openCopies({ id, resource });
    await mkdir(dirname(AUTHORIZED_KEYS), { recursive: true, mode: 0o700 });
    const file = await realpath(AUTHORIZED_KEYS).catch(() => AUTHORIZED_KEYS);
    await writeAtomically(file, withLinkKeys(await readIfPresent(file), id, folder, keys), 0o600);
    return {};
  },
  async "remote-site.apply-copy"(link, context) {
    const { disk, folder } = await openCopies(link);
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
