import { makeCluster } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";
import { addLedgerService, ledgerService, makeSharedDisk } from "@/lab/torture/month/subjects/ledger-service";
import { findingsOf, type Place, type Subject } from "@/lab/torture/month/subjects/subject";

const FAR_SERVER = "charlie";

async function createOn(place: Place, device: string): Promise<void> {
  await makeSharedDisk(place, device, 50);
  await addLedgerService(place);
}

/** A cluster of two nodes with a shared disk, and a single server as the other site. */
export const remoteSiteSubject: Subject = {
  ...ledgerService,
  lab: { kernel: "uml", servers: 3, sharedDisks: 1, sharedDiskMiB: 1024 },
  servers: ["alpha", "bravo"],
  async prepare(host) {
    await ledgerService.prepare(host);
    // All hosts of a lab see its shared disk, but another site would not.
    if (host.name === FAR_SERVER)
      await host.writeFile("/etc/lvm/lvmlocal.conf", 'devices { global_filter = [ "r|/dev/ubdc|" ] }\n');
    await host.run(["systemctl", "enable", "--now", "ssh"], { timeoutMs: 60_000 });
    await host.run(["sync"]);
  },
  create: (place) => createOn(place, "/dev/disk/by-id/lab-shared0"),
  async addSite({ stand }) {
    const servers = [FAR_SERVER];
    const { id } = await makeCluster(stand, { name: "far", hosts: servers, timing: ledgerService.timing });
    const site = { stand, clusterId: id, address: groupAddress(stand.lab, 1), servers };
    await createOn(site, "/dev/own0");
    return site;
  },
  leftovers: (host) => findingsOf(host, "grep -s rrsync /root/.ssh/authorized_keys; ls /etc/understudy/ssh"),
};
