import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { runCommand } from "@/agent/run-command";
import { poll } from "@/common/poll";
import { findMounter, isInContainer, seesAt } from "@/features/service-protection/agent/container-users";
import { problemError } from "@/protocol/phrase";

/** How long a running service waits for other processes to leave its folders, and how long a stopped one. */
export const [JOBS_END_S, STRAGGLERS_END_S] = [60, 5];

type User = { folder: string; program: string; pid: string; node: string };

/** A process outside these units that works in one of the folders, or has a file there open for writing. */
export async function findUser(folders: readonly string[], units: readonly string[]): Promise<User | null> {
  if (folders.length === 0) return null;
  const inFolders = folders.flatMap((folder, index) => {
    const pattern = folder.replace(/[*?[\\]/g, "\\$&");
    return ["-o", "(", "-lname", pattern, "-o", "-lname", `${pattern}/*`, ")", "-printf", `${index} %P\\n`];
  });
  // The link of an open file has the mode with which it was opened. find fails for processes that end meanwhile.
  const links = [
    "/proc",
    "-regextype",
    "posix-extended",
    "!",
    "-regex",
    "/proc(/[0-9]+(/cwd|/fd(/[0-9]+)?)?)?",
    "-prune",
  ];
  const args = [
    ...links,
    "-o",
    "-type",
    "l",
    "(",
    "-name",
    "cwd",
    "-o",
    "-perm",
    "-u+w",
    ")",
    "(",
    "-false",
    ...inFolders,
    ")",
  ];
  const { stdout } = await runCommand("find", args, { accept: [0, 1], timeoutMs: 60_000 });
  for (const found of new Set(stdout.match(/^\d+ \d+/gm))) {
    const [index, pid = ""] = found.split(" ");
    const folder = folders[Number(index)] ?? "";
    // A container runs outside its unit, so it counts only once the service has stopped.
    if ((await isInContainer(pid)) && (units.length > 0 || !(await seesAt(pid, folder, folder)))) continue;
    // Podman's monitor keeps the working directory of `podman run`, but writes nothing there.
    if ((await readOf(pid, "comm")) === "conmon\n") continue;
    const groups = (await readOf(pid, "cgroup")).split(/[/\n]/);
    const user = await userOf({ pid, folder });
    if (user && !units.some((unit) => groups.includes(unit))) return user;
  }
  const mounter = units.length === 0 && (await findMounter(folders));
  return mounter ? userOf(mounter) : null;
}

const readOf = (pid: string, name: string) => readFile(`/proc/${pid}/${name}`, "utf8").catch(() => "");

/** Null: it has ended. */
async function userOf(found: Pick<User, "pid" | "folder">): Promise<User | null> {
  const program = (await readOf(found.pid, "comm")).trim();
  return program ? { ...found, program, node: hostname() } : null;
}

/** Such a process would keep writing to the old copy. A cron job may end in time. */
export async function waitUnused(
  folders: readonly string[],
  units: readonly string[],
  seconds: number,
): Promise<void> {
  const isUnused = async () => (await findUser(folders, units)) === null;
  if (await poll(isUnused, { withinMs: seconds * 1000, everyMs: 500 })) return;
  const user = await findUser(folders, units);
  if (user) throw problemError({ code: "protection.folder-in-use", params: user });
}
