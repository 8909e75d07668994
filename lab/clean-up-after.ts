import { fork } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ControlGroup } from "@/lab/control-group";

/**
 * When this process ends, even by SIGKILL, everything that it starts from now on is killed, and its labs are taken down.
 * Consoles, databases and hosts have sessions of their own, so a signal does not reach them. Needs what a lab needs.
 */
export async function cleanUpAfterThisProcess(): Promise<void> {
  const name = `understudy-run-${process.pid}`;
  const group = await ControlGroup.named(name);
  const cleaner = fork(fileURLToPath(new URL("clean-up-process.ts", import.meta.url)), [name], {
    execArgv: ["--import", "tsx"],
    stdio: ["ignore", "ignore", "inherit", "ipc"],
    detached: true,
  });
  cleaner.unref();
  cleaner.channel?.unref();
  await group.make();
  await writeFile(join(group.path, "host/cgroup.procs"), "0");
}
