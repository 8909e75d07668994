import { readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { copyPackagedFiles } from "@/server/build/packaged-files";
import { isCheckout } from "@/server/program-folder";
import type { Ending } from "@/server/shut-down";

/**
 * Returns the folder to run the console from. In a checkout, a later build would replace screens and agent below a running
 * console, so this is a copy, which `endings` removes. An installed package is not built again.
 */
export async function holdBuild(folder: string, endings: Ending[]): Promise<string> {
  if (!isCheckout(folder)) return folder;
  const copies = join(folder, "dist/running");
  await removeAbandoned(copies);
  const copy = join(copies, String(process.pid));
  endings.unshift(["copy of the build", () => rm(copy, { recursive: true, force: true })]);
  await copyPackagedFiles(folder, copy);
  return copy;
}

/** Removes the copies of killed consoles. */
async function removeAbandoned(copies: string): Promise<void> {
  for (const pid of await readdir(copies).catch(() => []))
    if (Number(pid) === process.pid || !(await stat(`/proc/${pid}`).catch(() => null)))
      await rm(join(copies, pid), { recursive: true, force: true });
}
