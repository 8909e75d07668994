import { setTimeout as pause } from "node:timers/promises";
import { runCommand } from "@/agent/run-command";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 60_000 };
const CLOSED_WITHIN_MS = 30_000;

/** Makes this node's copy secondary. udev and other scans open a primary's device for moments, and DRBD refuses meanwhile. */
export async function demote(drbd: string): Promise<void> {
  await runCommand("udevadm", ["settle", "--timeout=5"], { ...SLOW, accept: "any" });
  for (const deadline = performance.now() + CLOSED_WITHIN_MS; ; await pause(200)) {
    try {
      await drbdadm(["secondary", drbd], SLOW);
      return;
    } catch (thrown) {
      const isOpen = toProblem(thrown).detail.command?.stderr.includes("held open");
      if (!isOpen || performance.now() > deadline) throw thrown;
    }
  }
}
