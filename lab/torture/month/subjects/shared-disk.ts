import type { LabHost } from "@/lab/lab";
import { findOwner } from "@/lab/stand/disk-cluster";
import { addLedgerService, ledgerService, makeSharedDisk } from "@/lab/torture/month/subjects/ledger-service";
import { APPLICATION, findingsOf, type Subject } from "@/lab/torture/month/subjects/subject";
import { LEDGER_FOLDER } from "@/lab/torture/stage";

/** Serves the LUN, and never joins the cluster. */
const ARRAY = "charlie";
const device = "/dev/disk/by-id/wwn-0x60000000000000000e00000000010001";

async function serveLun(array: LabHost): Promise<void> {
  await array.run(["systemctl", "restart", "tgt"]);
  for (const words of [
    "--mode target --op new --tid 1 --targetname iqn.2026-01.example.lab:array",
    "--mode logicalunit --op new --tid 1 --lun 1 --backing-store /dev/own0",
    "--mode target --op bind --tid 1 --initiator-address ALL",
  ])
    await array.run(["tgtadm", "--lld", "iscsi", ...words.split(" ")]);
}

/** The wizard takes only an empty LUN. Returns the ledger that was on it. */
async function emptyLun(lastOwner: LabHost): Promise<string> {
  await lastOwner.run(["vgchange", "--activate", "y", APPLICATION]);
  await lastOwner.run(["mount", "-o", "ro", `/dev/${APPLICATION}/data`, "/mnt"]);
  const ledger = await lastOwner.run(["cat", "/mnt/ledger"]);
  await lastOwner.run(["umount", "/mnt"]);
  await lastOwner.run(["vgremove", "--yes", APPLICATION]);
  await lastOwner.run(["pvremove", device]);
  await lastOwner.run(["dd", "if=/dev/zero", `of=${device}`, "bs=1M", "count=1", "conv=fsync"]);
  return ledger;
}

/** A LUN of an iSCSI array, with LVM. */
export const sharedDiskSubject: Subject = {
  ...ledgerService,
  lab: { kernel: "uml", servers: 3 },
  servers: ["alpha", "bravo"],
  async prepare(host) {
    if (host.name === ARRAY) return serveLun(host);
    await ledgerService.prepare(host);
    const initiator = `InitiatorName=iqn.2026-01.example.lab:${host.name}\n`;
    await host.writeFile("/etc/iscsi/initiatorname.iscsi", initiator);
    await host.run(["systemctl", "try-restart", "iscsid"]);
    await host.run(["sync"]);
  },
  async create(place, source, isFirst) {
    const { stand, clusterId } = place;
    const address = stand.lab.host(ARRAY).addresses.public;
    if (isFirst)
      await stand.client.operate({ type: "iscsi.connect", clusterId, address, port: 3260, target: null });
    const ledger = isFirst ? "" : await emptyLun(source);
    await makeSharedDisk(place, device, 0);
    const { owner } = await findOwner(stand, LEDGER_FOLDER);
    await owner.run(["dd", `of=${LEDGER_FOLDER}/ledger`, "conv=fsync"], { input: ledger });
    await addLedgerService(place);
  },
  // The logins outlive the application: other disks may use them.
  leftovers: (host, removed) =>
    findingsOf(host, removed === "node" ? "iscsiadm --mode node" : `findmnt --noheadings ${LEDGER_FOLDER}`),
};
