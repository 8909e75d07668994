import { existsSync, readFileSync } from "node:fs";

/**
 * The program of a worker thread (bundles.ts), for `new Worker`. Call it at the console's start, because a later build may
 * replace the file. null: the console runs from its sources, where no worker is built.
 */
export function builtWorker(name: string): URL | null {
  const file = new URL(`${name}.mjs`, import.meta.url);
  return existsSync(file) ? new URL(`data:text/javascript;base64,${readFileSync(file, "base64")}`) : null;
}
