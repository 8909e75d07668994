import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";

/** What a real host answered. `pacemaker/cib.xml` is agent/pacemaker/recorded/cib.xml. */
export const recorded = (path: string) => readFileSync(`agent/${path.replace("/", "/recorded/")}`, "utf8");

/** Writes files by their paths, and makes their folders. */
export function writeFiles(folder: string, files: Record<string, string>, mode?: number): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode });
  }
}

/** Writes executable shell scripts by their paths. */
export function writeScripts(folder: string, scripts: Record<string, string>): void {
  for (const [name, body] of Object.entries(scripts))
    writeFiles(folder, { [name]: `#!/bin/sh\n${body}\n` }, 0o755);
}

/** A folder with these files, which is removed when the running test ends. */
export function temporaryFolder(files: Record<string, string> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "understudy-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFiles(folder, files);
  return folder;
}
