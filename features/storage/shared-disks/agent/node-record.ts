import { readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomically } from "@/agent/write-atomically";

/** It depends on how open-iscsi was built. */
const FOLDERS = ["/etc/iscsi/nodes", "/var/lib/iscsi/nodes"];

export const recordedTargets = async (): Promise<string[]> => [
  ...new Set((await Promise.all(FOLDERS.map((folder) => readdir(folder).catch(() => [])))).flat()),
];

/** The files in which open-iscsi keeps the settings of a target. */
export async function recordsOf(target: string): Promise<string[]> {
  const filesIn = async (path: string): Promise<string[]> => {
    const found = await stat(path).catch(() => null);
    if (!found?.isDirectory()) return found ? [path] : [];
    return (await Promise.all((await readdir(path)).map((name) => filesIn(join(path, name))))).flat();
  };
  return (await Promise.all(FOLDERS.map((folder) => filesIn(join(folder, target))))).flat();
}

/** iscsiadm takes settings only as arguments, where every user of the server could read the CHAP secret. */
export async function updateRecord(file: string, settings: Record<string, string>): Promise<void> {
  const kept = (await readFile(file, "utf8"))
    .split("\n")
    .filter((line) => !Object.hasOwn(settings, line.split(" ")[0] ?? ""));
  const added = Object.entries(settings).map(([name, value]) => `${name} = ${value}`);
  await writeAtomically(file, [kept[0], ...added, ...kept.slice(1)].join("\n"), 0o600);
}
