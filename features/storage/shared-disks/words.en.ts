/** English texts about shared disks. */
export const sharedDisks = {
  verbs: {
    "new-shared-disk": "New Shared Disk…",
    "connect-iscsi": "Connect iSCSI Target…",
    "disconnect-iscsi": "Disconnect iSCSI Target…",
    "fence-by-reservations": "Fence by Reservations…",
  },
  panel: {
    title: "Shared disks",
    reach: {
      good: "{node}: reachable",
      bad: "{node}: not reachable",
      unknown: "{node}: unknown",
      warn: "{node}: reachable, a path is lost",
    },
    initiator: "iSCSI initiator of {node}: {initiator}",
    loggedIn: "Connected to {target} at {portal}",
    lost: "Connection lost to {target} at {portal}",
    transports: "Storage connections",
    kind: {
      fc: "Fibre Channel",
      sas: "SAS",
      nvme: "NVMe",
      infiniband: "InfiniBand",
    },
  },
  connect: {
    title: "Connect iSCSI target",
    action: "Connect",
    text: "All nodes log in to the disk array, now and at every boot. Its disks are not changed.",
    label: {
      address: "IP address of the array",
      port: "Port",
      target: "Target name",
      user: "CHAP user",
      password: "CHAP secret",
      secondAddress: "Second address (multipath)",
    },
    invalid: {
      address: "Enter an IPv4 or IPv6 address.",
      port: "Enter a port from 1 to 65535.",
      target: "Enter a name such as iqn.2026-01.com.acme:san1.",
      user: "Use ASCII letters, digits and punctuation, without spaces.",
      password: "Use ASCII letters, digits and punctuation, without spaces.",
      secondAddress: "Enter an IPv4 or IPv6 address.",
    },
    targetHint: "Leave it empty if the array has only one target.",
    userHint: "Leave it empty if the array does not use CHAP.",
    passwordHint: "Stored on the nodes, not in the console.",
    secondHint: "If the array is on two networks, its disks then survive the loss of either.",
  },
  disconnect: {
    title: "Disconnect iSCSI target",
    action: "Disconnect",
    text: "All nodes log out and forget the target. Its data stays, but groups that need its disks cannot start any more.",
    none: "No node reports a connection to an iSCSI target.",
    target: "Target",
  },
  create: {
    title: "New shared disk",
    action: "Create Disk",
    text: "Choose an empty disk that all nodes see. It is formatted, and a new group mounts it on one node at a time. This needs working fencing.",
    disk: "Empty disk",
    choose: "Choose a disk",
    none: "No empty disk is visible on all nodes. On the Storage page, connect an iSCSI target or rescan the disks.",
    reserve: "Space left free for snapshots (%)",
    range: "Enter a whole number from 0 to {max}.",
    layout: "Layout",
    needsFencing:
      "Fencing is off: one network failure would make two nodes write, which destroys the data. Switch fencing on first.",
    layouts: {
      lvm: "LVM (recommended)",
      thin: "LVM with a thin pool",
      plain: "File system without LVM",
    },
    layoutHint: {
      lvm: "LVM lets only the owner node use the disk.",
      thin: "Many snapshots cost little speed, but a full pool stops the disk.",
      plain: "Nothing prevents a manual mount on a second node, which destroys the data.",
    },
  },
  reserve: {
    title: "Fence by persistent reservations",
    action: "Add Fence Device",
    text: "If the other fence devices fail, the array bars the lost node from writing to the shared disks, and the failover continues. That node is not switched off and may keep its addresses: restart it by hand.",
    cost: "Pacemaker restarts all resources once when this device is added.",
  },
};

export const sharedDiskPhrases = {
  "step.check-reservation-keys": "Check the reservation keys",
  "finding.keys-shift":
    "fence_scsi derives its keys from the nodes' positions, which shift now, so fencing by reservations may fail. Set its parameter `key_value` to `hash`; this restarts all resources once.",
  "shared-disk.same-key":
    "{one} and {other} would get the same reservation key, and could not fence each other. Nothing was changed. Give one of the servers another name.",
  "shared-disk.multipath-reservations":
    "{device} has several paths, and the array would reject writes over a path that appears later. Nothing was changed. Give each node a `reservation_key` in `/etc/multipath.conf`, and add a fence device of the type `fence_mpath` instead.",
  "shared-disk.kernel-name":
    "{device} can mean another disk after a restart. Nothing was changed. Use {persistent}.",
  "revised.shared-disk-created": "created shared disk {name}",
  "revised.reservations-added": "added fencing by reservations",
  "attention.disk-unreachable":
    "{nodes} cannot reach the shared disk of {disk}, so its group cannot work there.",
  "attention.check-array": "Check the network to the array, and the array's access list.",
  "step.set-system-id": "Give LVM on {node} a system ID",
  "step.check-logins": "Check the iSCSI logins of {node}",
  "finding.logins-stay": "{node} may still log in to the disk array. Remove it from the array's access list.",
  "finding.logins-unknown":
    "No other node reports its logins. If the array uses iSCSI, choose Connect iSCSI Target for {node}.",
  "finding.logins-remedy":
    "Correct this and the array's access list. Connect iSCSI Target then logs in every node that lacks a login.",
  "evidence.on-array": "The data is on the shared array.",
  "evidence.on-disk": "This node sees the disk.",
  "evidence.disk-not-seen": "This node does not see the disk.",
  "evidence.disk-unknown": "It is unknown whether this node sees the disk.",
  "step.start-initiators": "Start the iSCSI initiators",
  "step.find-target": "Discover the targets of {portal}",
  "step.iscsi-log-in": "Log {node} in to {target}",
  "step.iscsi-log-out": "Log {node} out of {target}",
  "step.find-shared-disk": "Check that {node} sees the same disk",
  "iscsi.same-initiator":
    "{one} and {other} have the same initiator name, {initiator}. Change it in `/etc/iscsi/initiatorname.iscsi` on one of them, and restart `iscsid` there.",
  "iscsi.unreachable": "The array at {portal} does not answer. Check its address, its port and the network.",
  "iscsi.no-target":
    "{portal} lists no target. Enter the target's name, or allow these initiators on the array: {initiators}.",
  "iscsi.several-targets": "{portal} has several targets. Enter one of them: {targets}.",
  "iscsi.not-authorized":
    "{target} refused the login. Check the CHAP user and secret, and that the array allows {initiator}.",
  "iscsi.refused":
    "The array does not offer {target} to {initiator}. Check the target's name and the array's access list.",
  "iscsi.has-session":
    "This server already has a session with {target} at {portal}. To log in differently, disconnect the target first.",
  "iscsi.in-use": "{device} of {target} is in use. Nothing was changed. Take its group offline first.",
  "shared-disk.needs-fencing":
    "A shared disk needs working fencing for every node: two nodes that write to it at once destroy its data. Nothing was changed. Set up fencing first.",
  "shared-disk.name-used":
    "This server already has a volume group or device named {name}. Nothing was changed. Choose another name.",
  "shared-disk.no-system-id":
    "LVM on {node} has no unique system ID. The disk was not changed. Check the host name, and `system_id_source` in /etc/lvm.",
  "shared-disk.not-same":
    "{device} is not the same disk on {one} and {other}, or LVM on {other} filters it out. The shared disk was not created.",
  "field.iscsi.chap-invalid": "not 1 to 255 ASCII characters without spaces",
  "field.iscsi.name-invalid": "not an iSCSI name, such as iqn.2026-01.com.acme:san1",
  "attention.disk-path-lost": "{nodes} lost a path to the shared disk of {disk}. Another path still works.",
  "step.join-paths": "Set up multipath on {node}",
  "iscsi.no-multipath":
    "The disks of {target} did not become multipath disks. Check that both addresses offer them, and the blacklist in `/etc/multipath.conf`.",
  "shared-disk.no-reservations":
    "The array offers no persistent reservations for {device}. Nothing was changed.",
  "shared-disk.not-all-shared":
    "Reservations protect a cluster only if all its disks are shared disks, and these must be online now. Nothing was changed.",
  "shared-disk.has-levels":
    "This cluster already has fencing levels. Nothing was changed. Remove them first, and arrange them again afterwards.",
  "disk.not-reserved":
    "The fence device {device} would not protect a new disk. Nothing was changed. Delete the device first, and add it again afterwards.",
};

export const sharedDiskOperationTypes = {
  "iscsi/connect": "Connect iSCSI target",
  "iscsi/disconnect": "Disconnect iSCSI target",
  "shared-disk/create": "Create shared disk",
  "shared-disk/reserve": "Add fencing by reservations",
};

export const sharedDiskWords = {
  screens: { sharedDisks },
  phrases: sharedDiskPhrases,
  operations: sharedDiskOperationTypes,
} as const;
