import { readdir, readFile, readlink, stat } from "node:fs/promises";
import { basename, join } from "node:path";

const namespaceOf = (pid: string) => readlink(`/proc/${pid}/ns/pid`).catch(() => null);

export const isInContainer = async (pid: string): Promise<boolean> =>
  (await namespaceOf(pid)) !== (await namespaceOf("self"));

/** Whether a process has this server's folder at that path. */
export async function seesAt(pid: string, path: string, folder: string): Promise<boolean> {
  const [inside, outside] = await Promise.all(
    [`/proc/${pid}/root${path}`, folder].map((each) => stat(each).catch(() => null)),
  );
  return Boolean(inside && inside.dev === outside?.dev && inside.ino === outside.ino);
}

/** The paths in `folder` that a mount may show. Its `root` counts from the top of its file system. */
const possibleSources = (root: string, folder: string): string[] =>
  root
    .split("/")
    .flatMap((name, index, names) =>
      name === basename(folder) ? join(folder, ...names.slice(index + 1)) : [],
    );

/** A process of a container that has one of the folders, or a part of it, mounted for writing. Its open files show other paths. */
export async function findMounter(
  folders: readonly string[],
): Promise<{ pid: string; folder: string } | null> {
  const pids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name));
  const byNamespace = new Map(
    await Promise.all(pids.map(async (pid) => [await namespaceOf(pid), pid] as const)),
  );
  for (const other of [null, await namespaceOf("self")]) byNamespace.delete(other);
  for (const pid of byNamespace.values())
    for (const line of (await readFile(`/proc/${pid}/mountinfo`, "utf8").catch(() => "")).split("\n")) {
      const [root = "", target = "", options = ""] = line
        .split(" ")
        .slice(3)
        .map((field) => field.replaceAll("\\040", " "));
      for (const folder of options.startsWith("rw") ? folders : [])
        for (const source of possibleSources(root, folder))
          if (await seesAt(pid, target, source)) return { pid, folder };
    }
  return null;
}
