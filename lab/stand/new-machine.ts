import type { LabHost } from "@/lab/lab";

/** Starts a host that is off without its disks, like a new machine with the same name and addresses. */
export async function startAsNewMachine(host: LabHost): Promise<void> {
  await host.replaceDisks();
  await host.start();
  // Without a system ID, LVM tries to activate the volume group of a shared disk, and is refused.
  await host.booted("lvm-activate-*");
}
