import { readFile, realpath, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { includedFiles } from "@/agent/host/included-files";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { MINUTE_MS } from "@/common/time-units";
import { changesOf, type TextFile } from "@/features/cures/agent/edits";
import { programs } from "@/features/cures/agent/listen/programs";
import type { Files } from "@/features/cures/agent/listen/syntax";
import { keepsOldFiles } from "@/features/cures/agent/replace-files";
import type { Program } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";

const FILES_MAX = 3000;
const FILE_BYTES_MAX = 16 * 2 ** 20;

/** These files and all that they include. Null: none exists. */
export async function readFiles(mainFiles: readonly string[]): Promise<Files | null> {
  const found = new Map<string, TextFile>();
  async function read(name: string, outerRoot: string): Promise<void> {
    const stats = await stat(name).catch(ifMissing(null));
    if (!stats?.isFile()) return;
    const path = await realpath(name);
    if (found.has(path)) return;
    if (found.size >= FILES_MAX || stats.size > FILE_BYTES_MAX)
      throw problemError({ code: "cures.too-large" });
    const text = await readFile(path, "latin1");
    found.set(path, { path, text });
    const root = /^[ \t]*ServerRoot\s+"?([^"\s]+)/im.exec(text)?.[1] ?? outerRoot;
    for (const line of text.split(/\r?\n/))
      for (const included of await includedFiles(line, name, root)) await read(included, root);
  }
  for (const file of mainFiles) await read(file, dirname(file));
  const [main, ...included] = found.values();
  return main ? [main, ...included] : null;
}

/** The part of a plan that changes and tests the files. */
export async function planEdits(
  program: Program,
  main: readonly string[],
  port: number,
  address: string | null,
) {
  const { syntax, test } = programs[program];
  const files = await readFiles(main);
  const edits = files
    ? syntax.edits(files, port, address).filter(({ before, after }) => before !== after)
    : [];
  if (edits.length === 0) throw problemError({ code: "cures.no-setting", params: { port } });
  const argv = test?.(main[0] ?? "");
  const params = { command: argv?.join(" ") ?? "" };
  return {
    edits,
    changes: changesOf(edits),
    effects: [keepsOldFiles, phrase(argv ? "cures.tests" : "cures.no-test")],
    harms: [address ? phrase("cures.narrows", { port, address }) : phrase("cures.opens", { port })],
    async test() {
      if (!argv) return;
      // Its output stays here: it quotes lines of the files, and viewers can read an operation's problem.
      const { exitCode } = await runCommand(argv[0], argv.slice(1), {
        accept: "any",
        timeoutMs: 2 * MINUTE_MS,
      });
      if (exitCode !== 0) throw problemError({ code: "cures.test-failed", params });
    },
  };
}
