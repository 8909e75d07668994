import { existsSync } from "node:fs";
import { mkdir, rmdir } from "node:fs/promises";
import type { Inspected } from "@/agent/containers/inspect";
import { runCommand } from "@/agent/run-command";
import { parentsOf } from "@/features/standby-check/model/scope";
import { isInDirectory } from "@/protocol/unmounted-data";

/** Without symbolic links. */
async function missingSources({ Mounts }: Inspected): Promise<string[]> {
  const paths = Mounts.flatMap(({ Type, Source }) => (Type === "bind" && !existsSync(Source) ? Source : []));
  if (paths.length === 0) return [];
  const { stdout } = await runCommand("realpath", ["--canonicalize-missing", "--zero", "--", ...paths]);
  return stdout.split("\0").filter(Boolean);
}

/** Docker would mount an empty folder instead. Data folders and the sockets of other services arrive with a failover. */
export async function requireSources(container: Inspected, dataFolders: readonly string[]): Promise<void> {
  for (const path of await missingSources(container))
    if (![...dataFolders, "/run"].some((folder) => isInDirectory(path, folder)))
      throw new Error(`it mounts ${path}, which this server lacks`);
}

/** An engine creates a container only if the sources of its bind mounts exist. */
export async function withSources(container: Inspected, work: () => Promise<unknown>): Promise<void> {
  const paths = (await missingSources(container)).flatMap((path) => [...parentsOf(path), path]);
  const missing = [...new Set(paths)].filter((path) => !existsSync(path));
  for (const path of missing) await mkdir(path);
  try {
    await work();
  } finally {
    for (const path of missing.reverse()) await rmdir(path);
  }
}
