import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

export type Release = () => Promise<void>;

/** A lock between processes: a folder with the owner's pid. One left by a process that died is taken over. */
export async function lockFolder(
  path: string,
  seconds: number,
  onWait: (owner: string) => void = () => {},
): Promise<Release> {
  let told = false;
  for (const deadline = performance.now() + seconds * 1000; performance.now() < deadline; await pause(50)) {
    try {
      await mkdir(path);
      await writeFile(join(path, "pid"), String(process.pid));
      return () => rm(path, { recursive: true, force: true });
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code !== "EEXIST") throw thrown;
      const owner = await readFile(join(path, "pid"), "utf8").catch(() => "");
      if (owner && !existsSync(`/proc/${owner}`)) await rm(path, { recursive: true, force: true });
      else if (!told) onWait(owner);
      told = true;
    }
  }
  throw new Error(`another process has held ${path} for ${seconds} s; if none does, remove it`);
}
