import { constants, cpSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join, relative } from "node:path";

/** Copies what an installed console consists of besides its dependencies: `files` in package.json. */
export async function copyPackagedFiles(folder: string, target: string): Promise<void> {
  const { files } = JSON.parse(await readFile(join(folder, "package.json"), "utf8")) as { files: string[] };
  const excluded = files.filter((name) => name.startsWith("!")).map((name) => name.slice(1));
  const included = files.filter((name) => !name.startsWith("!"));
  for (const name of ["package.json", ...included])
    cpSync(join(folder, name), join(target, name), {
      recursive: true,
      mode: constants.COPYFILE_FICLONE,
      filter: (source) => !excluded.includes(relative(folder, source)),
    });
}
