import { spawn } from "node:child_process";
import { mkdir } from "node:fs/promises";

const FOLDER = "/run/understudy/locks";

/** Waits for other processes that hold the lock of this name. The lock ends with this process, because `cat` then loses its input. */
export async function whileLocked<T>(name: string, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  await mkdir(FOLDER, { recursive: true, mode: 0o700 });
  const holder = spawn("flock", [`${FOLDER}/${name}`, "cat"], {
    stdio: ["pipe", "pipe", "ignore"],
    signal,
  });
  try {
    await new Promise((locked, failed) => {
      holder.stdout.once("data", locked);
      holder.on("error", failed).once("exit", () => failed(new Error(`${name} could not be locked`)));
      holder.stdin.on("error", failed).write("\n");
    });
    return await work();
  } finally {
    holder.stdin.end();
  }
}
