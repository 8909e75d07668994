import { runCommand } from "@/agent/run-command";

/** For users' data. Node's own `rm` begins with all entries at once, so its memory grows with their number. */
export async function removeTrees(...paths: string[]): Promise<void> {
  await runCommand("rm", ["--recursive", "--force", "--one-file-system", "--", ...paths], { timeoutMs: 0 });
}
