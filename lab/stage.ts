import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { cacheFolder, removeFromCache } from "@/lab/debian-root";
import { lockFolder } from "@/lab/folder-lock";

export type Say = (line: string) => void;

/** The limit for one step of a build. It holds on a busy machine too. */
export const BUILD_SECONDS = 3600;
/** The result of another recipe is kept this long. Another checkout may use it. */
const OTHER_RECIPES_MS = 86_400_000;

/**
 * A folder in the lab's cache that is made once per recipe, and appears only when it is whole.
 * @param recipe all that the result depends on: the paths of earlier stages, and a number to raise when `make` changes
 * @param make fills `folder`; `scratch` is removed afterwards
 */
export async function stage(
  name: string,
  recipe: unknown[],
  say: Say,
  make: (folder: string, scratch: string) => Promise<void>,
): Promise<string> {
  const prefix = `stage-${name}`;
  const entry = `${prefix}-${createHash("sha256").update(JSON.stringify(recipe)).digest("hex").slice(0, 12)}`;
  const done = join(cacheFolder(), entry);
  if (existsSync(done)) return done;
  // The work lies in the lock's folder, so whoever takes the lock over removes what an interrupted build left.
  const lock = join(cacheFolder(), `${prefix}.making`);
  const release = await lockFolder(lock, BUILD_SECONDS, (owner) =>
    say(`lab: process ${owner} is making ${prefix}; waiting for it`),
  );
  try {
    if (existsSync(done)) return done;
    say(`lab: making ${prefix} (once)`);
    const [folder, scratch] = [join(lock, "result"), join(lock, "scratch")];
    // The roots hold programs that run as root, and get no updates.
    for (const made of [folder, scratch]) await mkdir(made, { mode: 0o700 });
    await make(folder, scratch);
    await rename(folder, done);
    await removeFromCache(new RegExp(`^${prefix}-[0-9a-f]{12}$`), entry, OTHER_RECIPES_MS);
    return done;
  } finally {
    await release();
  }
}
