import { createHash } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { dirname, isAbsolute, resolve } from "node:path";
import { includedFiles } from "@/agent/host/included-files";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { readMailFolders } from "@/features/application-templates/agent/mail-folders";
import type { TaskInput, TaskResult } from "@/protocol/agent-task";
import { isInDirectory } from "@/protocol/unmounted-data";

type Task = "application.read-configuration";

/** Their digests must fit into one message. */
const FILES_MAX = 3000;
const FILE_BYTES_MAX = 16 * 2 ** 20;

export async function readConfiguration({ files, disk }: TaskInput<Task>): Promise<TaskResult<Task>> {
  const digests = new Map<string, string>();
  let isComplete = true;
  let dataDirectory = "";

  async function read(file: string, outerRoot: string): Promise<void> {
    if (digests.has(file) || (disk && isInDirectory(file, disk.mountPoint))) return;
    const stats = await stat(file).catch(ifMissing(null));
    if (!stats?.isFile()) return;
    if (digests.size >= FILES_MAX || stats.size > FILE_BYTES_MAX) {
      isComplete = false;
      return;
    }
    const contents = await readFile(file);
    digests.set(file, createHash("sha256").update(contents).digest("hex"));
    let root = outerRoot;
    for (const line of contents.toString().split(/\r?\n/)) {
      const [, name = "", , value = ""] = /^(\w+)\s+(["']?)(.+)\2$/.exec(line.trim()) ?? [];
      if (name.toLowerCase() === "serverroot") root = value;
      if (name.toLowerCase() === disk?.setting) dataDirectory = value;
      for (const included of await includedFiles(line, file, root)) await read(included, root);
    }
  }

  for (const file of files) await read(file, dirname(file));
  const found = { digests: Object.fromEntries(digests), isComplete, dataOutsideDisk: null };
  if (!disk?.setting || digests.size === 0) return found;
  // systemd starts a service in the root directory.
  const folders = disk.setting === "dir" ? [resolve("/", dataDirectory)] : await readMailFolders();
  const outside = await Promise.all(folders.map((folder) => ifOutside(folder, disk.mountPoint)));
  return { ...found, dataOutsideDisk: outside.find((folder) => folder !== null) ?? null };
}

/** A link to the disk dangles on the nodes that have not mounted it. */
async function ifOutside(directory: string, mountPoint: string): Promise<string | null> {
  if (!isAbsolute(directory)) return directory;
  const { stdout } = await runCommand("realpath", ["--canonicalize-missing", "--", directory, mountPoint]);
  const [realDirectory = "", realMountPoint = ""] = stdout.split("\n");
  return isInDirectory(realDirectory, realMountPoint) ? null : directory;
}
