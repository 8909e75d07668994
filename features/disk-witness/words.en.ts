/** English texts of the disk witness, in Configure Quorum and among the facts of the quorum. */
export const diskWitness = {
  title: "The nodes and a shared disk",
  text: "The disk has no vote. When nodes lose contact, the faster node writes on the disk that the other must reset (SBD). The other node reads the disk every second and resets itself; if it cannot, its watchdog resets it.",
  refused: {
    oneNode: "Not available: the cluster has only one node.",
    noWatchdog:
      "Not available: {names} have no watchdog. Without a watchdog, a node that loses the disk cannot be stopped. Enable the watchdog of the hardware or hypervisor. If there is none, load the kernel's weaker software watchdog.",
    unknown:
      "Not available: {names} have not reported whether they have a watchdog. Without a watchdog, a disk cannot stop a node.",
    elsewhere: "Not available: SBD on {names} was set up with other tools and is left unchanged.",
    noDisk: "Not available: no disk has the same name in /dev/disk/by-id on all of {names}.",
    noneFree: "Not available: all shared disks have partitions, file systems or another use ({names}).",
  },
  which: "Disk",
  whichHint: "All nodes see the disk under this name. It must be empty: nothing is overwritten.",
  option: "{id} ({mib} MiB)",
  use: {
    "not-a-disk": "not a whole disk on {server}",
    "no-name": "no persistent name on {server}",
    "too-small": "smaller than 2 MiB",
    "read-only": "read-only on {server}",
    mounted: "mounted on {server}",
    "in-use": "in use on {server}",
    partitions: "{server} finds partitions on it",
    signature: "{server} finds a file system or similar data on it",
    unknown: "not reported by {server}",
  },
  watchdog: "Watchdog timeout (s)",
  watchdogHint:
    "A node that gets no answer for this time is reset by its watchdog. The time must be longer than the storage needs to change paths. A node counts as off {gone} s after its reset was requested; the failover waits for that.",
  software:
    "{servers} have only the kernel's watchdog (softdog). It cannot reset a server whose kernel hangs completely, so a hardware watchdog is safer.",
  does: "Applying writes the SBD header to the disk, installs sbd where it is missing, and restarts Corosync and Pacemaker on one node after another, about half a minute each. Running resources are not interrupted, but nothing fails over during this time. Removing the disk witness does the same and clears the disk.",
  state: { up: "In use", unreachable: "Not in use on all nodes", unknown: "Unknown" },
  fact: {
    name: "Disk witness",
    elsewhere: "SBD set up with other tools; its disks are ordinary fence devices",
    without: "not in use on: {nodes}",
  },
};

/** What the console and agents send. */
export const diskWitnessPhrases = {
  "revision-subject.set-disk-witness": "the disk witness",
  "attention.disk-witness-lost": "The disk witness does not work on {nodes}.",
  "field.disk-id.invalid": "not a disk name from /dev/disk/by-id",
  "field.disk-witness.last-device":
    "fencing would have no device left: first add another fence device, or switch fencing off",
  "field.disk-witness.one-at-a-time":
    "the cluster already has a disk witness: remove it first, then choose the other disk",
  "field.disk-witness.one-node": "a single node needs no witness",
  "field.disk-witness.beside-witness": "a server is already the witness; use either a server or a disk",
  "field.disk-witness.fencing-off": "a disk witness needs fencing: switch fencing on first",
  "field.disk-witness.disk-in-use": "another fence device already uses this disk",
  "field.disk-witness.own-device": "this belongs to the disk witness: remove it with Configure Quorum",
  "field.witness.beside-disk": "a disk is already the witness; use either a server or a disk",
  "step.disk-check": "Check that {node} has a watchdog and does not use the disk",
  "step.disk-watchdog": "Watchdog of {node}",
  "step.disk-prepare": "Write SBD's header on the empty disk {disk}",
  "step.disk-same": "Check that {node} sees the same disk",
  "step.disk-configure": "Configure SBD on {node} and start it with Corosync",
  "step.disk-wait": "Wait until SBD is running on {node} and has a slot on the disk",
  "step.disk-leave": "Disable SBD on {node}",
  "step.disk-ended": "Check that SBD has stopped on {node}",
  "step.disk-clear": "Remove SBD's header from the disk {disk}",
  "disk-witness.watchdog": "{identity}",
  "disk-witness.softdog.why":
    "This is a software watchdog. It cannot reset a server whose kernel hangs completely.",
  "disk-witness.softdog.remedy":
    "If the hardware or hypervisor has a watchdog, enable it and set up the disk witness again.",
  "disk-witness.not-cleared": "The disk {disk} still has SBD's header",
  "disk-witness.not-cleared.why":
    "The disk could not be reached, or something else was written to it. No node of this cluster uses it any more.",
  "disk-witness.not-cleared.remedy":
    "Before you use it as a witness again, clear the first 2 MiB of {path} by hand.",
  "section.disk-witness": "Disk witness",
  "disk-witness.no-watchdog":
    "This server has no watchdog, so it would not be reset when it loses the disk. Nothing was changed here. Enable the hardware watchdog (BIOS, BMC or hypervisor). The second choice is the kernel's: run 'modprobe softdog' and add the line 'softdog' to a file in /etc/modules-load.d.",
  "disk-witness.made-elsewhere":
    "SBD was set up on this server with other tools ({disks}). Nothing was changed here. Remove it with those tools first.",
  "disk-witness.unreadable":
    "SBD's header was written to {disk} but cannot be read back. Run 'sbd -d {path} dump' on this server for details.",
  "disk-witness.not-running":
    "SBD is not running on this server after {seconds} s, or has no slot on the disk. See 'journalctl -u sbd' there.",
  "disk-witness.still-running":
    "SBD is still running on this server after {seconds} s, although the cluster service was restarted without it. See 'systemctl status sbd' there.",
  "disk-witness.disk-missing":
    "This server does not see the disk {disk}. Nothing was changed. Check that the disk is connected to this server and has the same name in /dev/disk/by-id.",
  "disk-witness.disk-busy":
    "The disk {disk} is in use on this server: it is mounted or part of LVM, RAID, DRBD or multipath. Nothing was written to it. Choose a disk that is not in use.",
  "disk-witness.disk-has-data":
    "The disk {disk} contains data, such as partitions or a file system. Nothing was written to it. Choose an empty disk.",
  "disk-witness.disk-unfit":
    "{disk} is not a whole, writable disk of at least 2 MiB. Nothing was changed. Choose another disk.",
  "disk-witness.has-sbd":
    "The disk {disk} already has an SBD header and may be the witness of another cluster. Nothing was written to it. If that cluster no longer exists, clear the first 2 MiB of the disk by hand and choose it again.",
  "disk-witness.not-empty":
    "The first 2 MiB of the disk {disk} contain unknown data. Nothing was written to it. If nobody needs this data, clear it by hand and choose the disk again.",
  "disk-witness.watchdog-unstoppable":
    "The watchdog of this server ({device}) cannot be stopped once it is running (nowayout), so every stop of the cluster service would reset the server. Nothing was changed here. Load its driver with nowayout=0 (for softdog: 'options softdog nowayout=0' in /etc/modprobe.d), and restart the server.",
  "disk-witness.agents-missing":
    "The agents on {nodes} are not connected, but SBD must be set up or removed on all nodes together. Nothing was changed. Reconnect these agents first.",
  "disk-witness.one-at-a-time":
    "{cluster} already has a disk witness. Nothing was changed. Remove it first, then choose the other disk.",
  "disk-witness.not-stopped":
    "The disk witness was removed from the configuration, but SBD was not stopped on all nodes ({failed}). Nodes on which it still runs reset themselves if they lose the disk. Run 'systemctl disable sbd' on every node, restart the cluster service there, then clear the first 2 MiB of {path}.",
  "disk-witness.another-disk":
    "The disk {disk} on {node} is not the same disk as on the other nodes: it has no SBD header. Disks of virtual machines often have the same name without being shared. Choose a disk that all nodes share.",
  "disk-witness.not-on-disk":
    "The fence agent does not find {node} on the disk, so it cannot fence this node. Check that the server's host name is the same as its name in the cluster.",
  "disk-witness.in-the-way":
    "{cluster} has a disk witness, so nodes cannot be added or evicted now. Nothing was changed. Remove the disk witness with Configure Quorum, change the nodes, and set it up again.",
  "reason.disk-witness-missing":
    "{nodes} cannot be fenced through the disk witness: SBD is not running there with this disk, or no fence device uses the disk.",
  "task.disk-witness.prepare.look": "Checking that the disk is empty",
  "task.disk-witness.prepare.write": "Writing SBD's header",
} as const;

/** What its edit changes. */
export const diskWitnessEditNames = { "set-disk-witness": "disk witness" };

export const diskWitnessWords = {
  screens: { diskWitness },
  phrases: diskWitnessPhrases,
  edits: diskWitnessEditNames,
} as const;
