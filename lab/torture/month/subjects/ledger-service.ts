import type { LabHost } from "@/lab/lab";
import { diskTiming } from "@/lab/stand/disk-cluster";
import { askLedger, readLedger } from "@/lab/torture/ledger/ledger-client";
import { APPLICATION, type Place, type Subject } from "@/lab/torture/month/subjects/subject";
import { installLedger, LEDGER_FOLDER, patientLedgerResources } from "@/lab/torture/stage";

const WRITE_MS = 4000;

/** What the subjects with a disk share: hosts with their own kernel, and the lab's ledger as the service. */
export const ledgerService = {
  timing: diskTiming,
  prepare: (host: LabHost) => installLedger(host, 0),
  async write({ address }, entries) {
    const written: number[] = [];
    for (const id of entries) {
      if ((await askLedger(address, `APPEND ${id}`, WRITE_MS)) !== `OK ${id}\n`) break;
      written.push(id);
    }
    return written;
  },
  async read({ address }) {
    const entries = await readLedger(address, 1, Number.MAX_SAFE_INTEGER);
    if (!entries) throw new Error("the ledger does not answer");
    return entries;
  },
} satisfies Partial<Subject>;

export async function makeSharedDisk(
  { stand, clusterId }: Place,
  device: string,
  reservePercent: number,
): Promise<void> {
  const disk = { name: APPLICATION, failoverLimit: null, device, mountPoint: LEDGER_FOLDER, reservePercent };
  await stand.client.operate({ type: "shared-disk.create", clusterId, ...disk }, { seconds: 400 });
}

/** Adds the address and the service to the disk's group. */
export async function addLedgerService({ stand, clusterId, address }: Place): Promise<void> {
  const resources = patientLedgerResources(address);
  await stand.client.operate({ type: "application.add", clusterId, group: APPLICATION, resources });
}
