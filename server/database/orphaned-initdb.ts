import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Log } from "@/server/log";

/** Where initdb works until its database is complete. */
export const initdbFolder = (home: string): string => join(home, "db.new");

/**
 * Ends the initdb that a killed process left running. It finds its folder by name, so it would write into the next
 * initdb's, and empty that when it fails. The caller has claimed the data directory.
 * @throws Error if it does not end
 */
export async function endOrphanedInitdb(home: string, log: Log): Promise<void> {
  for (const deadline = performance.now() + 30_000; ; await pause(25)) {
    const pids = await initdbProcesses(home);
    if (pids.length === 0) return;
    if (performance.now() > deadline)
      throw new Error(`An earlier initdb (process ${pids.join(", ")}) still uses ${home} and does not end.`);
    log.debug({ pids }, "ending the initdb of a killed process");
    for (const pid of pids) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // It has ended by itself.
      }
    }
  }
}

/** initdb has the folder as an argument. It starts Postgres through a shell, with the folder in PGDATA. */
export async function initdbProcesses(home: string): Promise<number[]> {
  const folder = initdbFolder(home);
  const read = async (pid: string, file: string) =>
    (await readFile(`/proc/${pid}/${file}`, "utf8").catch(() => "")).split("\0");
  const found: number[] = [];
  for (const pid of await readdir("/proc").catch(() => [])) {
    if (!/^\d+$/.test(pid)) continue;
    const argv = await read(pid, "cmdline");
    if (!argv.some((word) => /\/(initdb|postgres)\b/.test(word))) continue;
    if (argv.includes(`--pgdata=${folder}`) || (await read(pid, "environ")).includes(`PGDATA=${folder}`))
      found.push(Number(pid));
  }
  return found;
}
