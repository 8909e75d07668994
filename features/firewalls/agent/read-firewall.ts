import { keptWhileSame, stampOf } from "@/agent/host/kept";
import { logReadFailure } from "@/agent/log-read-failure";
import { DRBD_FOLDER, readDiskPorts } from "@/features/firewalls/agent/disk-ports";
import { RECORD_FILE, readRecord } from "@/features/firewalls/agent/opened-record";
import { kindOf, readFilters } from "@/features/firewalls/agent/read-filters";
import { readUnsaved, ZONES_FOLDER } from "@/features/firewalls/agent/read-unsaved";
import { UFW_FILES } from "@/features/firewalls/agent/ufw";
import type { HostFirewall } from "@/features/firewalls/protocol";
import { isTooLarge } from "@/features/firewalls/protocol-rules";

/** systemd keeps this link while the service is active. */
const linkOf = (service: string) => `/run/systemd/units/invocation:${service}.service`;

const watched = [
  RECORD_FILE,
  DRBD_FOLDER,
  ...UFW_FILES,
  "/etc/ufw/ufw.conf",
  ZONES_FOLDER,
  ...["firewalld", "ufw", "nftables"].map(linkOf),
];

/** A change of the running rules alone touches no file, and is found within a minute. */
const readRunning = keptWhileSame(watched, async (): Promise<HostFirewall | null> => {
  const opened = (await readRecord()).map(({ opening }) => opening);
  const filters = await readFilters().catch((error) => {
    logReadFailure("the firewall")(error);
    return null;
  });
  const found = filters && kindOf(filters);
  // firewalld may still be loading its rules, or nft may be missing.
  const kind = (await stampOf(linkOf("firewalld"))) ? "firewalld" : found;
  if (filters && !kind && opened.length === 0) return null;
  const isKnown = filters && kind === found && !isTooLarge(filters);
  return { kind, filters: isKnown ? filters : null, opened, disks: await readDiskPorts() };
});

export async function readFirewall(): Promise<HostFirewall | null> {
  const firewall = await readRunning();
  const unsaved = firewall?.kind === "firewalld" && firewall.filters && (await readUnsaved(firewall.filters));
  return unsaved ? { ...firewall, unsaved } : firewall;
}
