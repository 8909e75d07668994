import { retry } from "@/common/poll";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 60_000 };
const ACCEPTED_WITHIN_MS = 10_000;
/** drbdsetup's exit code for a refused change of state. */
const REFUSED = 11;

function isTransient(thrown: unknown): boolean {
  const { command } = toProblem(thrown).detail;
  return command?.exitCode === REFUSED && !command.stderr.includes("held open");
}

/** Stops a disk on this node. DRBD refuses for moments while the peer disconnects too, or has just done so. */
export async function stopDrbd(drbd: string): Promise<void> {
  await retry(
    () => drbdadm(["down", drbd], SLOW),
    { withinMs: ACCEPTED_WITHIN_MS, everyMs: 200 },
    isTransient,
  );
}
