import { fork } from "node:child_process";
import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { folderOf } from "@/lab/lab-record";
import { type ProcessIdentity, processIdentity } from "@/lab/process-identity";

/** Starts power-switch-process.ts detached. Resolves when the power switch is in the lab's record and listens. */
export async function startSwitchProcess(name: string, firmwareMs: number): Promise<ProcessIdentity | null> {
  const logFile = join(folderOf(name), "power-switch.log");
  const log = await open(logFile, "a", 0o600);
  try {
    return await processIdentity(await forkSwitch(name, firmwareMs, log.fd));
  } catch (thrown) {
    // The log is deleted with the failed lab.
    const logged = await readFile(logFile, "utf8");
    throw new Error(`the power switch did not start: ${String(thrown)}\n${logged}`, { cause: thrown });
  } finally {
    await log.close();
  }
}

/** Answers its process id. */
function forkSwitch(name: string, firmwareMs: number, log: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = fork(
      fileURLToPath(new URL("power-switch-process.ts", import.meta.url)),
      [name, String(firmwareMs)],
      {
        execArgv: ["--import", "tsx"],
        stdio: ["ignore", log, log, "ipc"],
        detached: true,
      },
    );
    child.once("message", () => {
      child.disconnect();
      child.unref();
      resolve(child.pid ?? 0);
    });
    child.once("error", reject);
    child.once("exit", (code) => reject(new Error(`exit code ${code}`)));
  });
}
