import { execFile } from "node:child_process";
import { chmod, mkdir, stat, symlink } from "node:fs/promises";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";

const run = promisify(execFile);
/** Stands for the database's user. Every Debian system has it, with a group of its name. */
const OWNER = "daemon";
const PROGRAM = `import sys, pathlib, database_host
database_host.make_folder(pathlib.Path(sys.argv[1]), "${OWNER}", "700")`;
const makeFolder = (folder: string) =>
  run("python3", ["-B", "-c", PROGRAM, folder], {
    env: { ...process.env, PYTHONPATH: "features/database-replication/agent/ocf-lib:agent/python" },
  });

it.runIf(process.getuid?.() === 0)(
  "a link does not give a folder of root to the database's user",
  async () => {
    const top = temporaryFolder();
    await chmod(top, 0o755);
    await mkdir(`${top}/of-root`);
    await makeFolder(`${top}/home`);
    await makeFolder(`${top}/home/data`);
    expect((await stat(`${top}/home/data`)).uid).not.toBe(0);

    await symlink(`${top}/of-root`, `${top}/home/link`);
    await expect(makeFolder(`${top}/home/link`)).rejects.toThrow(/not permitted/);
    expect((await stat(`${top}/of-root`)).uid).toBe(0);
  },
);
