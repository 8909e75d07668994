import { runCommand } from "@/agent/run-command";
import { DAY_MS } from "@/common/time-units";
import { peerVolumeArguments } from "@/features/storage/replicated-disks/agent/drbdsetup-arguments";
import { readDrbd } from "@/features/storage/replicated-disks/agent/read-drbd";
import { requireIdle } from "@/features/storage/replicated-disks/agent/volumes";
import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

/** A timer runs it on both nodes every night, so the schedule follows the disk and needs no console. */
export const compareCommand = {
  name: "compare-replicated-disks",
  about: "starts the scheduled comparisons of replicated disks that are due; a timer runs it",
  async run(): Promise<string> {
    const volumes = await readDrbd();
    if (volumes === undefined) throw new Error("DRBD does not answer.");
    const lines: string[] = [];
    for (const { resource } of (volumes ?? []).filter((volume) => isDue(volume, Date.now())))
      lines.push(
        await startComparison(resource).then(
          () => `Comparing ${resource}.`,
          (thrown) => toProblem(thrown).message,
        ),
      );
    return lines.join("\n") || "No comparison is due.";
  },
};

/** Days are rounded up, because the last comparison ended after the timer's hour. */
export function isDue(
  { role, setup, details }: Pick<DrbdVolume, "role" | "setup" | "details">,
  now: number,
): boolean {
  const days = setup?.settings.compareEveryDays;
  if (role !== "Primary" || !days) return false;
  return Math.ceil(Math.abs(now - (details?.lastComparison?.at ?? 0)) / DAY_MS) >= days;
}

export async function startComparison(drbd: string): Promise<void> {
  const named = peerVolumeArguments(await requireIdle(drbd));
  if (!named) throw problemError({ code: "disk.made-by-others", params: { drbd } });
  // Without a start, DRBD continues an interrupted comparison, however old that is.
  await runCommand("drbdsetup", ["verify", ...named, "--start=0"], { timeoutMs: 30_000 });
}
