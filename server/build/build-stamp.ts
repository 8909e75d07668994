import { createHash } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";

/** What a build depends on. */
const sources = {
  agent: ["agent", "features", "protocol", "compiler", "common", "package-lock.json"],
  server: ["server", "features", "protocol", "compiler", "common", "prisma", "package-lock.json"],
  cli: ["cli", "features", "protocol", "compiler", "common", "package-lock.json"],
  screens: [
    "app",
    "common",
    "components",
    "docs/manual",
    "docs/reference",
    "features",
    "protocol",
    "public",
    "next.config.mjs",
    "package-lock.json",
  ],
} as const;
export type BuildPart = keyof typeof sources;

/** A hash of names, sizes and times of a part's sources: another one means it has to be built again. */
export function sourceStamp(part: BuildPart): string {
  const hash = createHash("sha256");
  for (const source of sources[part]) add(hash, source);
  return hash.digest("hex");
}

export async function isBuilt(part: BuildPart): Promise<boolean> {
  const kept = await readFile(stampFile(part), "utf8").catch(() => "");
  return kept === sourceStamp(part);
}

export const stampFile = (part: BuildPart) => join("dist", `${part}.stamp`);

/** Synchronous, because thousands of awaited calls would delay every start. */
function add(hash: ReturnType<typeof createHash>, path: string): void {
  const seen = statSync(path, { throwIfNoEntry: false });
  if (!seen || /(^|\/)generated$|\.test\.tsx?$/.test(path)) return;
  if (seen.isFile()) {
    hash.update(`${path} ${seen.size} ${seen.mtimeMs}\n`);
    return;
  }
  for (const name of readdirSync(path).sort()) add(hash, join(path, name));
}
