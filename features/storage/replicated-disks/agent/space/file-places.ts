import { lstat, statfs } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { readDisks } from "@/agent/host/disks";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { deviceAt } from "@/features/storage/replicated-disks/agent/space/device-at";
import {
  isLocalStorage,
  keepsAllocation,
  type PlaceFacts,
  reserveOf,
} from "@/features/storage/replicated-disks/model/space-rules";
import { identitiesBelow } from "@/protocol/device-names";
import { mountPointSchema } from "@/protocol/disk-paths";
import { problemError } from "@/protocol/phrase";

/** Not below the agent's own folder, which a purge of its package deletes. */
const FOLDER_NAME = "understudy-disks";
const USUAL_FOLDER = `/var/lib/${FOLDER_NAME}`;

const text = z.string().catch("");
const mountsSchema = z.object({
  filesystems: z.array(z.object({ target: text, source: text, fstype: text, options: text })),
});
type Mount = z.infer<typeof mountsSchema>["filesystems"][number];

async function readMounts(table: "--kernel" | "--fstab"): Promise<Mount[]> {
  const args = [table, "--json", "--list", "--output", "TARGET,SOURCE,FSTYPE,OPTIONS"];
  const { stdout } = await runCommand("findmnt", args, { accept: [0, 1] });
  return stdout.trim() ? mountsSchema.parse(JSON.parse(stdout)).filesystems : [];
}

const contains = ({ target }: Mount, folder: string) => `${folder}/`.startsWith(join(target, "/"));
const hasOption = ({ options }: Mount, option: string) => options.split(",").includes(option);

/** One folder on each file system that may suit. */
export async function listFolders(): Promise<string[]> {
  const others = (await readMounts("--fstab"))
    .filter((mount) => !contains(mount, USUAL_FOLDER))
    .map(({ target }) => join(target, FOLDER_NAME))
    .filter(
      (folder) => mountPointSchema.safeParse(folder).success && !/^\/var\/(cache|log|tmp)\//.test(folder),
    );
  return [...new Set([USUAL_FOLDER, ...others])];
}

/** What files may still take of the file system that has this path. */
export async function freeForFiles(path: string): Promise<number> {
  const { bavail, blocks, bsize } = await statfs(path);
  return Math.max(0, Math.floor(bavail * bsize - reserveOf(blocks * bsize)));
}

/** @throws ProblemError unless an allocated file in this folder is as dependable as a disk */
export async function inspectFolder(folder: string): Promise<PlaceFacts> {
  const mount = (await readMounts("--kernel"))
    .filter((each) => contains(each, folder))
    .sort((a, b) => a.target.length - b.target.length)
    .at(-1);
  if (!mount || !keepsAllocation(mount.fstype))
    throw problemError({ code: "space.file-system", params: { folder, type: mount?.fstype ?? "?" } });
  const device = await deviceAt(await readDisks(), mount.source);
  const isOfCluster = (await readClusterDisks()).some(({ mountPoint }) => mountPoint === mount.target);
  if (!device || !isLocalStorage(device) || isOfCluster)
    throw problemError({ code: "space.not-local", params: { place: folder } });
  const planned = (await readMounts("--fstab")).filter((each) => contains(each, folder));
  const own = planned.find(({ target }) => join(target, "/") === join(mount.target, "/"));
  const isThereAtBoot =
    mount.target === "/" || (own && !hasOption(own, "noauto") && !hasOption(own, "_netdev"));
  const willBeCovered = planned.some((each) => !contains(each, mount.target));
  if (!isThereAtBoot || willBeCovered || hasOption(mount, "ro"))
    throw problemError({ code: "space.not-at-boot", params: { folder } });
  // cloud-init mounts a cloud's scratch disk, which loses its content.
  if (own && hasOption(own, "comment=cloudconfig"))
    throw problemError({ code: "space.not-local", params: { place: folder } });
  if (!(await listFolders()).includes(folder))
    throw problemError({ code: "space.unknown", params: { place: folder } });
  await requireOnlyRoot(folder);
  return {
    freeBytes: await freeForFiles(mount.target),
    sectorBytes: device.disk.sectorBytes ?? 512,
    identities: identitiesBelow(device),
  };
}

/** Another user could exchange the file, which root attaches at the next boot. */
async function requireOnlyRoot(folder: string): Promise<void> {
  for (let path = folder; path !== "/"; path = dirname(path)) {
    const found = await lstat(path).catch(ifMissing(null));
    if (found && (!found.isDirectory() || found.uid !== 0 || found.mode & 0o022))
      throw problemError({ code: "space.not-private", params: { folder: path } });
  }
}
