import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { LabHost } from "@/lab/lab";

export const FILES_PER_DIRECTORY = 100;
/** Both programs have started by then. */
const LEAD_MS = 500;

const FILL = `import os, sys
for directory in range(int(sys.argv[2])):
    os.makedirs(f"{sys.argv[1]}/d{directory}")
    for number in range(${FILES_PER_DIRECTORY}):
        with open(f"{sys.argv[1]}/d{directory}/page{number}.html", "w") as file:
            file.write(f"{directory} {number}")
        os.utime(file.name, (1e9, 1e9))`;

export const fill = (host: LabHost, folder: string, directories: number) =>
  host.run(["python3", "-c", FILL, folder, String(directories)], { timeoutMs: 300_000 });

/** Consecutive numbers lie in different directories. */
export const fileOf = (folder: string, directories: number, number: number): string =>
  `${folder}/d${number % directories}/page${Math.floor(number / directories) % FILES_PER_DIRECTORY}.html`;

/** Rewrites the files on `active`, `everyMs` apart. Returns the milliseconds until `standby` had each. */
export async function delaysOf(
  active: LabHost,
  standby: LabHost,
  files: string[],
  everyMs = 0,
): Promise<number[]> {
  const program = await readFile("bench/folders/timed_changes.py", "utf8");
  // At random, so that the changes keep step with no timer.
  const first = Date.now() + LEAD_MS * (1 + Math.random());
  const input = JSON.stringify(files.map((file, i) => [first + i * everyMs, file, randomUUID().repeat(100)]));
  const timeoutMs = 60_000 + files.length * everyMs;
  const timesOn = async (host: LabHost, role: string): Promise<number[]> =>
    JSON.parse(await host.run(["python3", "-c", program, role], { input, timeoutMs }));
  const [written, arrived] = await Promise.all([timesOn(active, "write"), timesOn(standby, "await")]);
  return arrived.map((at, i) => Math.round(at - (written[i] ?? Number.NaN)));
}
