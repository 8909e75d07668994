import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import ts from "typescript";

/** File → the files that import it. */
export type Importers = Map<string, string[]>;

export interface Changes {
  files: string[];
  importers: Importers;
}

/**
 * Files that differ from a Git revision, including uncommitted and new ones. A moved file counts in both places.
 * @throws Error if Git does not know the revision
 */
export function changesSince(revision: string, cwd = "."): Changes {
  const git = (...args: string[]) =>
    execFileSync("git", args, { cwd, encoding: "utf8", stdio: "pipe" }).split("\0").filter(Boolean);
  let files: string[];
  try {
    files = git("diff", "--name-only", "--no-renames", "-z", "--end-of-options", revision, "--");
  } catch (cause) {
    throw new Error(`Git cannot compare this folder with the revision ${revision}.`, { cause });
  }
  const added = git("ls-files", "--others", "--exclude-standard", "-z");
  return { files: [...files, ...added], importers: readImporters([...git("ls-files", "-z"), ...added], cwd) };
}

function readImporters(files: string[], cwd: string): Importers {
  const importers: Importers = new Map();
  for (const file of files.filter((each) => /\.(tsx?|mjs)$/.test(each) && existsSync(join(cwd, each))))
    for (const { fileName } of ts.preProcessFile(readFileSync(join(cwd, file), "utf8")).importedFiles) {
      const base = fileName.startsWith("@/") ? fileName.slice(2) : join(dirname(file), fileName);
      // Every spelling, so that a deleted file has its importers too.
      for (const path of ["", ".ts", ".tsx", "/index.ts"].map((ending) => base + ending))
        importers.set(path, [...(importers.get(path) ?? []), file]);
    }
  return importers;
}
