import type { LabHost } from "@/lab/lab";
import { waitSettled } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { fetchPage } from "@/lab/stand/web-page";

export const isSbdActive = async (host: LabHost): Promise<boolean> =>
  (await host.exec(["systemctl", "is-active", "sbd"])).code === 0;

/** Files that watchdog fencing has written on a host. */
export const watchdogFilesOf = async (host: LabHost): Promise<string> =>
  (await host.exec(["grep", "-rl", "Understudy.*watchdog fencing", "/etc/systemd/system", "/etc/default"]))
    .stdout;

/** The node of the pair that serves this address, and the other one. */
export const ownerAndOther = async (address: string): Promise<[string, string]> =>
  (await fetchPage(address)) === "served by alpha" ? ["alpha", "bravo"] : ["bravo", "alpha"];

export async function printEngineLogs(hosts: LabHost[]): Promise<void> {
  const units = ["sbd", "corosync", "corosync-qdevice", "corosync-qnetd", "pacemaker"].map(
    (unit) => `--unit=${unit}`,
  );
  for (const host of hosts) console.log(await host.run(["journalctl", "--lines=80", ...units]).catch(String));
}

export async function waitArmed(stand: Stand, clusterId: string): Promise<void> {
  await waitSettled(stand, clusterId);
  await stand.client.waitForState("all watchdogs are armed, and the witness votes", 120, ({ clusters }) => {
    const { fencing, witness } = clusters[clusterId] ?? {};
    return (
      fencing?.watchdog?.unknown.length === 0 &&
      fencing.watchdog.without.length === 0 &&
      witness?.state === "up"
    );
  });
}
