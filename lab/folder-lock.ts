import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { ifMissing } from "@/common/if-missing";

export type Release = () => Promise<void>;

/** A lock lacks its pid only for a moment, unless its owner died in that moment. */
const WITHOUT_OWNER_MS = 30_000;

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
      return () => removeLock(path);
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code !== "EEXIST") throw thrown;
      const owner = await readFile(join(path, "pid"), "utf8").catch(() => "");
      if (await isAbandoned(path, owner)) await removeLock(path);
      else if (!told) onWait(owner);
      told = true;
    }
  }
  throw new Error(`another process has held ${path} for ${seconds} s; if none does, remove it`);
}

async function isAbandoned(path: string, owner: string): Promise<boolean> {
  if (owner) return !existsSync(`/proc/${owner}`);
  const folder = await stat(path).catch(ifMissing(null));
  return folder !== null && Date.now() - folder.mtimeMs > WITHOUT_OWNER_MS;
}

/** The pid goes last, because removing the work in the folder can take minutes. */
async function removeLock(path: string): Promise<void> {
  for (const name of await readdir(path).catch(ifMissing([])))
    if (name !== "pid") await rm(join(path, name), { recursive: true, force: true });
  await rm(path, { recursive: true, force: true });
}
