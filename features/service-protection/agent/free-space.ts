import { runCommand } from "@/agent/run-command";

/** Without `freeFiles` where the file system has no such limit, like btrfs. */
export async function readFreeSpace(folder: string): Promise<{ freeBytes: number; freeFiles?: number }> {
  const { stdout } = await runCommand("stat", ["--file-system", "--format=%a %S %c %d", "--", folder]);
  const [blocks = 0, blockBytes = 0, inodes = 0, freeFiles = 0] = stdout.split(" ").map(Number);
  return { freeBytes: blocks * blockBytes, ...(inodes > 0 && { freeFiles }) };
}
