import { runCommand } from "@/agent/run-command";
import { retry } from "@/common/poll";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 60_000 };
const CLOSED_WITHIN_MS = 30_000;

/** Makes this node's copy secondary. udev and other scans open a primary's device for moments, and DRBD refuses meanwhile. */
export async function demote(drbd: string): Promise<void> {
  await runCommand("udevadm", ["settle", "--timeout=5"], { ...SLOW, accept: "any" });
  await retry(
    () => drbdadm(["secondary", drbd], SLOW),
    { withinMs: CLOSED_WITHIN_MS, everyMs: 200 },
    (thrown) => toProblem(thrown).detail.command?.stderr.includes("held open") ?? false,
  );
}
