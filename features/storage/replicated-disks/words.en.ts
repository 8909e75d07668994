/** English texts about replicated disks. */
export const replicatedDisks = {
  state: {
    suspended: "writes are suspended",
    protected: "protected",
    copying: "being copied, {size} left",
    sourceAway: "incomplete, the newest copy does not answer",
    finishing: "the copy is being completed",
    alone: "not protected, the other node is not connected",
    apart: "not protected, disconnected",
    "both-changed": "changed on both nodes",
    "old-only": "only old data is available",
    "disk-failed": "not protected, a disk failed",
    incomplete: "no complete copy",
    differs: "not protected, the copies differ by {size}",
    unknown: "unknown",
  },
  verbs: {
    "replication-settings": "Replication Settings…",
    "compare-copies": "Compare Copies…",
    "repair-copies": "Repair Differences…",
    "grow-disk": "Grow Disk…",
    "replace-disk": "Replace Failed Disk…",
    "new-replicated-disk": "New Replicated Disk…",
    "choose-data": "Choose Data to Keep…",
    "delete-replicated-disk": "Delete Replicated Disk…",
  },
  create: {
    title: "New replicated disk",
    action: "Create Disk",
    text: "Two disks, one on each node, become one disk that the cluster can use on either node. A write completes only when both nodes have it.",
    needsFencing:
      "A replicated disk needs fencing: without it, one network failure makes both nodes write. Switch fencing on first.",
    twoNodes: "A replicated disk needs a cluster with exactly two nodes.",
    diskOf: "Disk or free space on {node}",
    choose: "Choose a disk",
    none: "This node has no empty disk with a persistent name, and no free space in a volume group or on a local ext4 or XFS file system. Add a disk, or free some space.",
    size: "Size (MiB)",
    sizeHint: "There is room for {max} MiB. The disk can grow later, but not shrink.",
    range: "Enter a whole number from {min} to {max}.",
    sameSize: "The new volume or file gets the size of the other node's disk: {size}.",
    noRoom: "The other node's disk has {size}, which does not fit into this free space.",
    network: "Replication network",
    encrypt: "Encrypt the replication (IPsec)",
    networkHint: "Writes wait for this network, so choose a fast one between the nodes.",
    source: "Existing data",
    noSource: "None: both disks are empty",
    sourceOn: "Keep the data of a disk on {node}",
    sourceOf: "Disk with data on {node}",
    noneWithData:
      "This node reports no unmounted ext4 disk that has a persistent name and that no other node sees.",
    instanceStore:
      "A chosen disk is an EC2 instance store. Each fencing erases it, and stopping both nodes erases all data. Choose an EBS volume.",
    sourceHint:
      "Back the disk up first. Its file system shrinks by 32 MiB per TiB, and is then copied to the other node.",
  },
  space: {
    volume: "New volume in the volume group {place} ({size} free)",
    file: "New file in {place} ({size} free)",
    searching: "Looking for free space…",
    unknown: "Its free space is unknown. {why}",
    fileCost:
      "Prefer a disk or a volume group. In a file, small synchronous writes such as a database's commits run at about half the rate. LINBIT, the maker of DRBD, advises against files, because writes could hang when memory runs out. The file takes its whole size at once.",
  },
  kept: {
    notice: "{node} keeps a copy that no replicated disk uses: {device} ({size}).",
    missing: "{node} keeps the settings of {device}, which is missing. No replicated disk uses it.",
    title: "Delete the kept copy on {node}",
    action: "Delete Kept Copy",
    text: "{device} on {node} is deleted with all its data and snapshots, and its space is freed. It may be the last copy of that data. This cannot be undone.",
  },
  mayLose: "asynchronous, a failover may lose up to {size}, more if the network fails first",
  mayLoseUnknown: "asynchronous, a failover may lose the last writes",
  progress: {
    copying: "{state} ({percent} % done, {left})",
    comparing: "{state} (comparing: {percent} % done, {left})",
    left: "about {minutes} min to go",
    stalled: "stalled",
  },
  panel: {
    version9:
      "This disk uses DRBD 9. The console has not been tested with it: try a failover before you rely on it.",
    title: "Replicated disk {disk}",
    copy: {
      missing: "{node}: needs a disk",
      failed: "{node}: disk failed",
      inUse: "{node}: in use",
      standby: "{node}: standby",
      behind: "{node}: old or incomplete data",
    },
    size: "Size: {size}",
    inFlight: "Not yet on the other node: {size}, about {seconds} s of writes (measured every 10 s)",
    limit: "Bandwidth limit: {limit} MiB/s",
    slowResync: "Fast resync is off. You can turn it on in Replication Settings.",
    schedule: "Days between comparisons: {days}",
    equal: "Last comparison: {at}, no differences",
    different: "Last comparison: {at}, {size} differed",
    neverCompared: "Last comparison: never",
  },
  settings: {
    encrypt: "Encrypt the replication (IPsec)",
    newSecret: "Set a new secret with which the nodes authenticate each other",
    title: "Replication settings of {disk}",
    action: "Apply Settings",
    mode: "Mode",
    modes: {
      synchronous: "Synchronous: a failover loses nothing",
      asynchronous: "Asynchronous: a failover may lose data",
    },
    modeHint: {
      synchronous: "Every write waits until both nodes have it.",
      asynchronous:
        "For distant nodes: writes do not wait for the other node. If the active node crashes, its last writes are lost, although they were acknowledged to applications. If the network fails, it keeps writing until it is fenced, and a failover lacks these writes too.",
    },
    limit: "Bandwidth limit (MiB/s)",
    limitHint:
      "For resyncs and comparisons. Writes of applications are not limited. If clients share the network, allow about a third of it.",
    fastResync: "Fast resync: use more memory to exceed 40 MiB/s",
    scheduled: "Compare the copies on a schedule",
    days: "Days between comparisons",
    daysHint: "A comparison starts at 01:30 in the node's time zone, also while the console is off.",
    range: "Enter a whole number from 1 to {max}.",
    unknown: "No node reports the settings of this disk now.",
  },
  compare: {
    title: "Compare the copies of {disk}",
    action: "Start Comparison",
    text: "Both nodes read the whole disk and compare it block by block. The disk stays in use, but may be slower. The Storage page shows the progress and the result.",
    first:
      "If the disks held other data before, the first comparison also finds harmless differences in unused space. Repair them once.",
  },
  repair: {
    title: "Repair the differences of {disk}",
    action: "Overwrite Differences",
    text: "{size} on {other} will be overwritten with the data of {node}. The disk stays in use, but cannot fail over until this is done.",
    which:
      "A comparison cannot tell which copy is right. If you suspect the disk of {node}, move the group to {other} first.",
    notInUse: "Both nodes must answer, and one of them must use the disk.",
  },
  grow: {
    extends: "The volumes or files, the replicated disk and its file system grow while they stay in use.",
    size: "New size (MiB)",
    sizeHint: "Both nodes have room for {size}. Leave some space for snapshots.",
    range: "Enter a whole number from {min} to {max}.",
    snapshots: "LVM cannot enlarge a volume in use while it has these snapshots: {snapshots}.",
    deleteSnapshots: "Delete these snapshots permanently",
    title: "Grow {disk}",
    action: "Grow Disk",
    text: "First enlarge the disk on both nodes, for example in the hypervisor followed by Rescan Disks, or add space to their volume groups. The replicated disk and its file system then grow to the smaller of the two, while they stay in use.",
    now: "Size now: {size}",
    below: "{node}: {size} ({device})",
    unknown: "unknown",
    cost: "The disk cannot fail over until the new space is copied. It cannot be shrunk again.",
  },
  replace: {
    title: "Replace the failed disk of {disk}",
    action: "Replace Disk",
    text: "{node} has no working copy. All data is copied from the other node to the disk that you choose. Services keep running, and the old disk is not changed.",
    node: "Node",
    noneFailed: "The disks of both nodes work.",
    none: "This node has no empty disk or free space that can hold {size}. Add a disk and choose Rescan Disks, or free some space.",
  },
  delete: {
    title: "Delete the replicated disk {disk}",
    action: "Delete Replicated Disk",
    text: "The group {disk} is stopped and deleted, and the disk is not copied between the nodes any more.",
    data: "The data is not deleted.",
    space:
      "The disk's volumes or files keep their space until you choose Delete Kept Copy on the Storage page.",
    good: "{node} keeps all data on an ordinary disk.",
    old: "{node} may have old or incomplete data. Its disk stays marked as a DRBD copy.",
  },
  choose: {
    changed:
      "Two nodes wrote to {disk} separately (split brain). Only the data of one node can be kept. It overwrites the data of the other node.",
    old: "The cluster does not use {disk}, because no available copy is known to have the newest data.",
    later: "The other copy is not changed now. If its node returns, choose again which data to keep.",
    notRunning:
      "DRBD does not run on {node}. Resume that node or start its cluster service, and no choice is needed.",
    written: "{size} written separately",
    otherInUse: "The services on the disk stop on {user}, and start again with the data of {node}.",
    initiators:
      "Unmount the LUN on every iSCSI initiator first, also on those that have only lost their connection. Their cached metadata would corrupt this copy.",
    backup: "Back up the other copy first if it may contain data that you need.",
    reason: "Why (kept with the operation)",
    mountedAt: "Last mounted: {at}",
    notReplayed: "Files written just before a crash are on the disk, but are not listed.",
    snapshot: "Take a snapshot of the other copy before it is overwritten",
  },
  since: "{state}, since {at}",
  servedByPeer: "not protected, served from the other node's disk",
};

/** Sentences about them. */
export const replicatedDiskPhrases = {
  "reason.disk-suspended": "DRBD has suspended all writes to {disk}, so its services hang.",
  "attention.disk-suspended-user":
    "A command suspended them. To resume, run `drbdadm resume-io {drbd}` on {node}.",
  "attention.disk-suspended-fencing":
    "DRBD waits until the other node is fenced. Repair the replication network or fence that node. Only if it is certainly off, run `drbdadm resume-io {drbd}` on {node}.",
  "attention.disk-suspended-quorum":
    "{node} has lost DRBD's quorum for {drbd}. Writes resume when enough nodes are connected: start them, or repair the replication network.",
  "attention.disk-suspended-no-data":
    "{node} reaches no current copy. Connect the node that has one, or repair the disk and run `drbdadm attach {drbd}`.",
  "attention.disk-settings": "The disk of {disk} has unsafe settings.",
  "attention.disk-no-secret":
    "The nodes do not authenticate each other. Set a secret in Replication Settings.",
  "disk.ipsec-blocked": "The nodes could not set up IPsec. Open UDP port {port} between them, and try again.",
  "disk.no-ipsec-package":
    "The replication cannot be encrypted: the package sources of {node} lack strongSwan. The RHEL family has it in EPEL. Add such a source, or use a private network.",
  "disk.no-ipsec-other-ipsec":
    "The replication cannot be encrypted: another IPsec service runs on {node}. Stop it, or use a private network.",
  "disk.no-ipsec-kernel":
    "The replication cannot be encrypted: the kernel of {node} has no IPsec. Install its extra modules, or use a private network.",
  "attention.disk-not-encrypted": "Its data crosses the clients' network in clear text.",
  "attention.disk-kernel-name":
    "{device} on {node} can mean another disk after a restart. Drain that node, and enter a name from /dev/disk/by-id or by-path in /etc/drbd.d/{drbd}.res on both nodes.",
  "attention.disk-settings-differ":
    "The nodes report different settings. If this stays, apply the replication settings again.",
  "attention.disk-secrets-differ":
    "The nodes do not have the same secret for {disk}, so they cannot reconnect. Set a new secret in Replication Settings.",
  "finding.drbd-untested":
    "The console has not been tested with DRBD 9. Try a failover before you rely on this disk.",
  "cancelled.new-disk":
    "{user} cancelled this. No disk was created. An existing file system keeps its data, but may have shrunk a little.",
  "step.make-space-volume": "Make a volume in {place} on {node}",
  "step.make-space-file": "Allocate a file in {place} on {node}",
  "space.file-system":
    "{folder} is on {type}, where allocating a file does not guarantee its space. Nothing was changed. Choose a volume group, or a folder on ext4 or XFS.",
  "space.not-local":
    "{place} is on a cluster disk, or on network, thin or temporary storage. Nothing was changed. Choose space on this server's own disks.",
  "space.not-at-boot":
    "{folder} is read-only, or is not mounted as `/etc/fstab` mounts it at boot. Nothing was changed. Choose another place.",
  "space.not-private":
    "{folder} is a link, or other users than root can change it. Nothing was changed. Choose another place.",
  "space.unknown":
    "This server offers no space in {place}. Nothing was changed. Choose one of the places that it offers.",
  "space.group-unfit":
    "The volume group {group} is read-only, incomplete, shared or not activated at boot. Nothing was changed. Choose another place.",
  "space.no-room-volume":
    "The volume group {place} on {node} has {free} MiB free, but {needed} MiB are needed. Nothing was changed.",
  "space.no-room-file":
    "{place} on {node} has {free} MiB free after the reserve for the system, but {needed} MiB are needed. Nothing was changed.",
  "space.no-direct-io":
    "The file system of {folder} does not allow direct I/O. The file was removed again. Choose another place.",
  "space.not-made-here": "{device} is not a volume or file that the console made. Nothing was changed.",
  "field.space.device-or-place": "name either a device or a place",
  "field.space.no-data": "a new volume or file has no data to keep",
  "field.space.covered": "would hide the disk's own file",
  "field.space.size": "needed with a place, and only then",
  "step.free-space": "Delete {device} on {node}",
  "attention.disk-file": "A file that holds the disk of {disk} is not fully allocated, or is missing.",
  "attention.disk-file-holes": "{file} on {node} has holes. The node tries to allocate them every minute.",
  "attention.disk-file-no-room":
    "{file} on {node} has holes, and its file system has no room to fill them. This copy fails if the file system runs full. Free some space there.",
  "attention.disk-file-missing":
    "{file} on {node} was deleted, moved or replaced, so this copy does not survive a restart. Back the data up first. If the other node has its copy, restart {node} and choose Replace Failed Disk.",
  "space.snapshots-kept":
    "{device} is erased, but its snapshots still hold the data. To delete them with the volume, choose Delete Kept Copy on the Storage page.",
  "step.shrink": "Check and shrink the file system of {device} on {node}",
  "step.set-secret": "Set a new secret on both nodes",
  "step.remove-key": "Stop encrypting the replication",
  "step.set-key": "Give both nodes a new key for IPsec",
  "step.extend-volume": "Enlarge the volume or file on {node}",
  "disk.choose-by-hand":
    "The console cannot choose among more than two DRBD nodes. Nothing was changed. To keep the data of {node}, follow Resolve a split brain by hand in the manual. The name of the disk in DRBD is {drbd}.",
  "disk.file-exists": "{file} already exists on this server. Nothing was changed. Choose another name.",
  "disk.of-other-drbd": "{device} belongs to the DRBD resource {drbd}. Nothing was changed.",
  "disk.sectors-differ":
    "The disks have different sector sizes ({one} and {other} bytes), so I/O could fail on one of them. Nothing was changed. Choose disks with the same logical sector size.",
  "disk.not-clean":
    "The file system on {device} is mounted by another server, was not unmounted cleanly, or has errors. Nothing was changed. Make sure that no server or virtual machine uses it. Only then run `e2fsck -f {device}`.",
  "disk.changed": "{device} no longer holds the file system that was checked. It was not changed.",
  "disk.not-shrunk":
    "The file system on {device} could not be checked or shrunk, and keeps its data. The details say why.",
  "disk.no-undo-space":
    "The undo file needs {megabytes} MB in {folder}. Nothing was changed. Free some space there.",
  "disk.shrink-interrupted":
    "Shrinking was interrupted, and the file system on {device} may be damaged. Do not mount it. Restore your backup, or copy the disk and try `e2undo {undoFile} COPY` and `e2fsck -f COPY`. After a power failure, the undo file may be incomplete.",
  "disk.set-up-interrupted":
    "The console restarted while it set up {disk}. The Storage page shows whether the disk exists, or offers to undo the set-up.",
  "disk.not-adjusted":
    "The secret was not set, because DRBD would also change the disk or connection of {drbd}. Replace a failed disk first. If you edited DRBD's file, run `drbdadm adjust {drbd}`.",
  "disk.cannot-extend":
    "{node} has room for only {megabytes} MiB. Choose a smaller size, or enlarge its disk or volume group first.",
  "disk.growth-too-small": "A disk must grow by more than {megabytes} MiB. Nothing was changed.",
  "disk.has-snapshot":
    "The snapshot {snapshot} keeps the volume on {node} from growing. Delete it, or agree to its deletion in Grow Disk.",
  "disk.snapshot-open":
    "The snapshot {snapshot} on {node} is in use, so the volume cannot grow. Unmount it, or wait until its export ends.",
  "revised.replicated-disk-created": "created replicated disk {name}",
  "revised.replicated-disk-deleted": "deleted replicated disk {name}",
  "reason.disk-not-protected": "The newest data of {disk} is on only one node.",
  "attention.disk-copying":
    "The disk of {disk} is still being copied, {megabytes} MB are left. Until the copy is complete, only {node} has all data.",
  "attention.disk-alone":
    "Only {node} has the newest data of {disk}, because no other node is connected to it. If {node} fails now, this data is missing.",
  "attention.disk-old-takeover":
    "The cluster can give {disk} to {node} without asking, but {node} lacks everything that {user} wrote since they were last connected.",
  "attention.disk-last-writes": "{node} can take over {disk}, but may lack the last writes of {user}.",
  "attention.disk-lost-user":
    "{node} has lost its connection to {user}, which uses the disk of {disk}. It may lack the newest data.",
  "attention.disk-connect":
    "DRBD does not connect again by itself. To connect it, run `drbdadm connect {resource}` on {nodes}.",
  "attention.disk-both-changed":
    "The disk of {disk} was changed on two nodes separately (split brain). Choose which data to keep.",
  "attention.disk-no-failover": "Until then, only {node} can use the disk: no other node can take over.",
  "attention.disk-none-used": "Until then, no node uses the disk.",
  "attention.disk-old-served":
    "After a failover, the cluster would use the other copy, and the newest data would be missing.",
  "attention.disk-old-only": "The disk of {disk} is not used, because the data on {nodes} may be old.",
  "attention.disk-start-newest":
    "Start the node with the newest data. If that node cannot be recovered, choose to use the old data.",
  "attention.disk-failed":
    "An underlying disk of {disk} has failed. Only one copy is left. Replace the failed disk.",
  "attention.disk-incomplete": "No node has a complete copy of {disk}, so it cannot be used.",
  "attention.disk-waits": "{group} is down. It waits for {node}, which has the newest data.",
  "attention.disk-waits-perhaps": "{group} is down. It waits for {node}, which may have newer data.",
  "attention.disk-needs-disk": "{nodes} has no working disk for the second copy.",
  "reason.node-has-no-copy": "{node} has no copy of {disk}.",
  "revised.copy-added": "gave {node} a copy of {disk}",
  "evidence.disk-no-copy": "The disk is not replicated to this node.",
  "evidence.disk-failed": "Its disk has failed or is missing.",
  "evidence.disk-both-changed": "It has writes that the other copy lacks.",
  "evidence.disk-in-use": "It is in use.",
  "evidence.disk-wrote-alone": "It continued without the other copy.",
  "evidence.disk-seen-last": "It had the newest data when it last reported.",
  "evidence.disk-used-last": "It used the disk last, and may hold writes that it did not send.",
  "evidence.disk-left-behind": "It lacks all writes since it lost the connection.",
  "evidence.disk-last-writes": "It may lack the last writes of the other node.",
  "evidence.disk-barred": "DRBD barred it when the connection was lost.",
  "evidence.disk-missed-writes": "The other node continued without it.",
  "evidence.disk-incomplete": "It is incomplete.",
  "evidence.disk-restarted": "It has not been compared with the other copy.",
  "step.stop-using-copy": "Stop using {disk} on {node}",
  "step.prepare-copy": "Configure {disk} on {node}",
  "step.move-replication": "Replicate {disk} over the new addresses on {node}",
  "step.check-replicated-disk": "Check the replicated disk {disk}",
  "step.copy-good": "{node} has all data of {disk} on {device}",
  "step.copy-old": "{node} may have old or incomplete data of {disk} on {device}",
  "step.copy-erase": "{device} on {node} is erased",
  "finding.copy-old":
    "It keeps DRBD's signature, so that it is not taken for a good copy. To use it anyway, run `wipefs --all --types drbd {device}`.",
  "finding.copy-away": "{node} is not connected. Its disk keeps its data and DRBD's signature.",
  "finding.no-third-copy": "The disk has its two copies, so its group does not run on {node}.",
  "finding.needs-disk": "{node} has no copy yet. Give it an empty disk with Replace Failed Disk.",
  "finding.needs-drbd": "Other tools set this disk up. Install and configure DRBD on {node} in the same way.",
  "finding.check-addresses":
    "The console cannot change DRBD's file of {drbd}. If it names a changed address, edit it on both nodes and run `drbdadm adjust {drbd}`.",
  "disk.address-needs-node":
    "{disk} is replicated over this network, and {node} cannot take the new addresses now. Nothing was changed. Start and update its agent first.",
  "disk.no-clone-max":
    "With a third node, DRBD would stop on all nodes, because {clone} has no limit of instances. Nothing was changed. Set its meta attribute `clone-max` to 2 first.",
  "disk.cannot-keep":
    "DRBD has no working copy of {disk} on {node}. Nothing was changed. Start or resume that node, or choose another copy.",
  "disk.in-maintenance":
    "The cluster cannot stop using {disk} on {node} during maintenance. Nothing was changed. End the maintenance first.",
  "disk.still-in-use":
    "The cluster still uses {drbd} after {seconds} s. No data was overwritten. Check why its services do not stop.",
  "disk.not-known-failed":
    "DRBD does not run on {node}, but its disk of {disk} is not known to have failed. Nothing was changed. Resume the node or start its cluster service first.",
  "disk.not-erased":
    "The replication has ended, but {device} was not erased: it cannot be read, or is not DRBD's copy. Check the device, and erase it by hand.",
  "disk.numbers-used":
    "{drbd} needs the device number {minor} and the port {port}, but another DRBD resource on this server uses one of them. Nothing was changed.",
  "disk.names-differ":
    "DRBD 9 needs the node name ({node}) to be the host name ({hostname}). Otherwise the first failure stops the disk on both nodes. Nothing was changed.",
  "step.check-disk": "Check {device} on {node}",
  "step.make-copy": "Set up replication of {device} on {node}",
  "step.format-disk": "Make a file system on {disk}",
  "disk.two-nodes": "A replicated disk needs a cluster with exactly two nodes. Nothing was changed.",
  "disk.one-per-node": "Choose one disk on each node. Nothing was changed.",
  "disk.no-address":
    "{node} has no address in the network {network}, so it cannot replicate over it. Nothing was changed.",
  "disk.same-disk":
    "Both nodes see the same disk ({device}), so a second copy would be on the same disk. Nothing was changed. Choose a disk of its own for each node.",
  "disk.sizes-differ":
    "The disks have different sizes: {oneMegabytes} MB on {one}, {otherMegabytes} MB on {other}. Nothing was changed. Choose disks or partitions of the same size.",
  "disk.missing": "This server has no disk {device}. Nothing was changed.",
  "disk.is-used": "{device} is in use: it is mounted or has partitions or volumes. Nothing was changed.",
  "disk.unreadable": "{device} cannot be read: it may have failed. Nothing was changed.",
  "disk.read-only": "{device} is read-only. Nothing was changed.",
  "disk.not-empty":
    "{device} is not empty ({found}), so it is not overwritten. Nothing was changed. If you do not need its data, erase it first: `wipefs --all {device}` and `dd if=/dev/zero of={device} bs=1M count=1`.",
  "disk.too-small": "{device} is smaller than {megabytes} MB. Nothing was changed.",
  "disk.mount-point-used":
    "The mount point {mountPoint} exists on this server and is not empty. Nothing was changed. Choose another folder.",
  "disk.name-used":
    "DRBD already has a resource {drbd} on this server. Nothing was changed. Choose another name.",
  "disk.no-module":
    "The kernel of this server ({kernel}) has no module for DRBD. Nothing was changed. Install the module `drbd` for it. Debian's standard kernel has it. Ubuntu has it in `linux-modules-extra`, SUSE in `drbd-kmp-default`, and the RHEL family gets it from ELRepo.",
  "step.stop-copy": "Stop {disk} on {node}",
  "step.release-copy": "End the replication of {disk} on {node}",
  "disk.in-group":
    "The group {group} also contains {resources}. Nothing was changed. Delete these resources or move them to another group first.",
  "disk.node-away":
    "{node} is not connected, so the replication cannot be removed there. Nothing was changed. Start the node first.",
  "step.keep-data": "Keep the data of {disk} on {node}",
  "step.discard-data": "Overwrite the data of {disk} on {node}",
  "disk.not-replicated": "{disk} is not a replicated disk of this cluster. Nothing was changed.",
  "disk.nothing-to-choose":
    "The copies of {disk} do not contradict each other any more, so there is nothing to choose. Nothing was changed.",
  "disk.state-unknown":
    "The console cannot compare the copies of {disk} at the moment. Nothing was changed. Try again when all its nodes and their agents answer.",
  "disk.other-in-use":
    "The cluster uses the data of {disk} on {node}, whose agent does not answer. Nothing was changed. Start that agent first.",
  "disk.in-use": "The copy of {drbd} on this server is in use, so it was not overwritten.",
  "disk.not-up":
    "DRBD has not started {drbd} on this server. Nothing was changed here. Check that the cluster runs on it.",
  "disk.not-connected":
    "The copies of {drbd} have not connected after {seconds} s. DRBD keeps trying. Check the replication network between the nodes.",
  "attention.disk-differs":
    "A comparison found differences between the copies of {disk}. After a failover, files may be damaged.",
  "step.inspect-copies": "Check both copies of {disk}",
  "step.configure-copy": "Apply the settings on {node}",
  "step.compare-copies": "Start the comparison",
  "step.repair-copy": "Start to overwrite the differences on {node}",
  "step.grow-disk": "Grow {disk} and its file system",
  "disk.made-by-others":
    "The console did not write the configuration of {drbd} on both nodes. Nothing was changed. Use `drbdadm` for this disk.",
  "disk.needs-node": "{node} is not connected. Nothing was changed. Start the node and its agent first.",
  "disk.not-in-use": "No node uses {disk}. Nothing was changed. Bring its group online first.",
  "disk.not-complete":
    "Both copies of {drbd} must be connected and complete. Nothing was changed. Retry when the disk is protected.",
  "disk.comparing":
    "The copies of {drbd} are being compared. Nothing was changed. Retry when the comparison has ended.",
  "disk.no-differences": "No differences between the copies of {drbd} are known. Nothing was changed.",
  "disk.repair-from-owner":
    "{node} uses {disk}, so only its data can be kept. Nothing was changed. To keep the other copy, move the group first.",
  "disk.no-room":
    "{drbd} already fills the smaller of its two disks. Nothing was changed. Enlarge the disk on both nodes first.",
  "disk.not-grown":
    "DRBD has not grown {drbd} after {seconds} s. The file system keeps its size. Check the kernel log of both nodes, then retry.",
  "disk.not-failed": "The disk of {drbd} on this server has not failed. Nothing was changed.",
  "disk.no-copy": "{disk} is not replicated to {node}. Nothing was changed.",
  "disk.no-source": "No other node has a complete copy of {disk} to copy to {node}. Nothing was changed.",
  "field.disk.path-invalid": "not the path of a disk below /dev",
  "field.disk.mount-point-invalid": "not a folder of its own, such as /srv/data",
  "reason.node-lacks-data": "{node} lacks the newest data of {disk}.",
  "attention.timeout-too-short":
    "A check of {resource} times out after {seconds} s, but its replicated disk can pause for {needed} s when the other node fails. Raise the timeout in the resource's properties.",
  "step.copy-existing": "Start to copy the data of {disk}",
  "step.snapshot-copy": "Take a snapshot of {disk} on {node}",
  "disk.no-snapshot":
    "The copy of {drbd} on this server is not on an LVM volume with room for a snapshot. Nothing was changed.",
  "disk.cannot-take-over":
    "{device} does not hold a plain ext4 file system, so its data cannot be taken over. Nothing was changed.",
  "disk.in-fstab":
    "This server mounts {device} at boot. Nothing was changed. Remove its line from `/etc/fstab` first.",
  "disk.no-link":
    "The nodes did not connect within {seconds} s, so {drbd} was not created. Check the replication network, and that firewalls allow TCP ports from 7789 upwards.",
  "disk.drbd-too-new":
    "The console cannot change these settings under DRBD 9. They were not changed. Edit /etc/drbd.d/{drbd}.res and run `drbdadm adjust {drbd}` on both nodes.",
  "commands.none-drbd-settings":
    "These settings are in DRBD's files, not in Pacemaker: edit /etc/drbd.d on both nodes and run `drbdadm adjust`.",
  "commands.none-drbd-steps":
    "pcs and crm do not manage DRBD's data, and the `drbdadm` steps on both nodes depend on the state of each copy at that moment.",
};

export const replicatedDiskOperationTypes = {
  "replicated-disk/create": "Create replicated disk",
  "replicated-disk/configure": "Change replication settings",
  "replicated-disk/compare": "Start comparison of copies",
  "replicated-disk/repair": "Repair differences",
  "replicated-disk/grow": "Grow replicated disk",
  "replicated-disk/replace": "Replace failed disk",
  "replicated-disk/free-space": "Delete kept copy",
  "replicated-disk/delete": "Delete replicated disk",
  "replicated-disk/keep-data": "Choose data to keep",
};

/** Buttons of attention items. */
export const replicatedDiskRemedies = {
  "repair-copies": "Repair Differences…",
  "replication-settings": "Replication Settings…",
  "grow-disk": "Grow Disk…",
  "replace-disk": "Replace Failed Disk…",
  "choose-data": "Choose Data to Keep…",
};

export const replicatedDiskWords = {
  screens: { replicatedDisks },
  phrases: replicatedDiskPhrases,
  operations: replicatedDiskOperationTypes,
  remedies: replicatedDiskRemedies,
} as const;
