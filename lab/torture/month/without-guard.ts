import { readFile, writeFile } from "node:fs/promises";

/** The functions of the console that refuse a change for the sake of data. */
const guards = ["requireDataSafe", "requireDataOn", "requireDataElsewhere", "waitForSuccessors"];

/** Beside the built console, because it finds its files from there. */
const PROGRAM = "dist/server-without-guard.mjs";

/** Writes a copy of the built console in which they refuse nothing, and returns its path. The product has no such switch. */
export async function consoleWithoutGuard(): Promise<string> {
  let program = await readFile("dist/server.mjs", "utf8");
  for (const name of guards) {
    const start = `function ${name}(`;
    if (program.split(start).length !== 2)
      throw new Error(`the built console has no single function ${name}`);
    program = program.replace(
      new RegExp(`(async )?function ${name}\\(`),
      `$1function ${name}(){}$1function ${name}Unused(`,
    );
  }
  await writeFile(PROGRAM, program);
  return PROGRAM;
}
