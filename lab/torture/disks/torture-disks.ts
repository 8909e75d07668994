import { setTimeout as pause } from "node:timers/promises";
import { findOwner, makeDiskCluster } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { diskFaults } from "@/lab/torture/disks/disk-faults";
import { setDiskStage } from "@/lab/torture/disks/disk-stage";
import { type PlannedDiskFault, planDiskRound } from "@/lab/torture/disks/plan-disk-round";
import type { DiskTorture } from "@/lab/torture/disks/play-disk-rounds";
import { recoverDisk, restartBoth } from "@/lab/torture/disks/recover-disk";
import { monotonicMs } from "@/lab/torture/monotonic";
import { LedgerWriter } from "@/lab/torture/samplers/ledger-writer";
import { LEDGER_FOLDER } from "@/lab/torture/stage";

const HOLD_MS = 2000;
/** Long enough for the other side to give up waiting. */
const HOLD_NETWORK_MS = 10_000;
const RECOVERY_S = 90;

/** `npm run torture -- --kernel uml`: disk faults under a client that writes to a replicated disk. */
export const diskTorture: DiskTorture = {
  name: "disks",
  async setUp(stand, { seed, fencing }, endLater) {
    const address = await setDiskStage(stand, await makeDiskCluster(stand, "torture"), fencing);
    const writer = endLater(new LedgerWriter(address));
    async function play(number: number) {
      const faults = planDiskRound(seed, number);
      await makeAndUndo(stand, faults);
      const names = faults.map(({ fault, on }) => `${fault} (${on})`);
      return { line: `${names.join(" + ")}: ${await recover(stand, writer)}` };
    }
    return { writer, play };
  },
};

async function makeAndUndo(stand: Stand, faults: readonly PlannedDiskFault[]): Promise<void> {
  const hosts = await findOwner(stand, LEDGER_FOLDER);
  for (const { fault, on } of faults) {
    await diskFaults[fault].make(hosts[on], stand.lab);
    await pause(fault === "replication-cable" || fault === "partition" ? HOLD_NETWORK_MS : HOLD_MS);
  }
  for (const { fault, on } of [...faults].reverse())
    await diskFaults[fault].undo(hosts[on], stand.lab).catch(() => undefined);
}

async function recover({ lab }: Stand, writer: LedgerWriter): Promise<string> {
  const began = monotonicMs();
  if (await recoverDisk(lab, writer, RECOVERY_S))
    return `protected after ${Math.round((monotonicMs() - began) / 1000)} s`;
  await restartBoth(lab);
  if (await recoverDisk(lab, writer, 2 * RECOVERY_S)) return "protected after a restart of both nodes";
  throw new Error(
    "The disk is not protected again, even after a restart of both nodes. Their logs are beside the report.",
  );
}
