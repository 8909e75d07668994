import os from "node:os";
import { runCommand } from "@/agent/run-command";
import type { Memory } from "@/features/storage/replicated-disks/compiler/fast-resync";

/** DRBD counts its buffers in pages, which have 64 KiB on some ARM and POWER kernels. */
export async function readMemory(): Promise<Memory> {
  const { stdout } = await runCommand("getconf", ["PAGESIZE"]);
  return { bytes: os.totalmem(), pageBytes: Number(stdout) };
}
