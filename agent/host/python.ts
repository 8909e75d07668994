import { existsSync } from "node:fs";
import { keptWhileSame } from "@/agent/host/kept";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";

const PYTHON = `${paths.interpreters}/python3`;

/** The version that agent/package/python3 starts. undefined: it finds none, or this is the Debian package. */
export const readPython = keptWhileSame(["/usr/bin"], async () => {
  if (!existsSync(PYTHON)) return undefined;
  const { stdout } = await runCommand(PYTHON, ["--version"], { accept: "any" });
  return /^Python (\S+)/.exec(stdout)?.[1];
});
