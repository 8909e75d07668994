export const serviceProtection = {
  verbs: {
    "protect-service": "Protect This Service…",
    "stop-protecting": "Stop Protecting…",
    "release-original": "Release Original Data…",
  },
  title: "Protect This Service",
  action: "Protect",
  allSteps: "Show all {count} steps",
  standby: {
    title: "Second server",
    intro: "It takes over when {node} fails. It needs the same system, and may be blank.",
    blocked: "Choose the second server.",
  },
  selection: {
    title: "Services and data",
    intro: "The ticked services of {node} will fail over together, with their data.",
    blocked: "Choose a service, and only valid folders.",
    services: "Services",
    noServices: "This server runs only services of the system or the cluster.",
    folders: "Data folders",
    noFolders: "None found.",
    sizeUnknown: "size unknown",
    added: "More data folders",
    addedHint: "One per line. What the services write anywhere else is missing after a failover.",
    badFolder:
      "{folder} cannot be moved. Enter the full path of a folder that only these services use, without a colon.",
  },
  destination: {
    title: "Address and storage",
    intro: "The address of {node} does not fail over, so clients need a new one.",
    blocked: "Enter an IP address, and correct the marked fields.",
    address: "Address for clients",
    addressHint: "A free address in {subnets}.",
    noAddress: "The service needs no address",
    disk: "Storage for the data",
    new: {
      best: "The best that the servers allow",
      disk: "A new replicated disk",
      folder: "A synchronised folder, without a disk",
    },
    best: "A new replicated disk if possible, or else a synchronised folder. The plan says which, and what a crash may lose.",
    folder:
      "For plain files, not for databases. A crash loses the last changes, usually those of a few seconds.",
    sshPort: "SSH port of the nodes",
    name: "Name of the application",
    ownSize: "Choose the size of the disk myself",
    size: "Size of the disk (MiB)",
    sizeError: "Enter a number from {min} to {max}.",
    replicated:
      "A replicated disk. While it is synchronous and protected, a crash loses nothing that the service has flushed to disk.",
    shared: "A shared disk. It survives the loss of a node, but not of its storage.",
  },
  plan: {
    title: "Plan",
    intro: "The service on {node} has not been changed yet.",
    blocked: "All checks must pass first.",
    checking: "Checking the servers. With many files, this takes a few minutes.",
    clearText: "Replicate without encryption. Anyone on this network can read the data.",
    again: "Check Again",
    pause:
      "Expected pause: one restart{start, plural, =0 {} other { (the last start took # s)}}, and up to {copy} s for the last changes.",
    slowCopy:
      "The last changes may need about {seconds} s. If they need more than you allow, the wizard undoes everything after the full copy.",
    allow: "Allow {seconds} s",
    preparation: "Prepare {node}: {count, plural, one {# change} other {# changes}}",
    wayBack: "You can cancel until the pause. The original data stays on {node} until you release it.",
  },
  lastCopy: {
    label: "Time for the last changes (seconds)",
    hint: "The service is stopped only after a trial copy of its changes was this fast.",
    error: "Enter a number from 1 to {max}.",
  },
  stop: {
    title: "Stop Protecting {group}",
    action: "Stop Protecting",
    text: "The newest data is copied back to one node. The service restarts there by its own units, and no longer fails over.",
    address: "{addresses} will be removed. Clients must then use the address of {node}.",
    node: "Run it on",
    origin: "{node} (as before)",
    copiesStay:
      "Each node keeps a copy in {directory} until you delete it there. Other nodes keep their packages and configuration.",
    stays:
      "The cluster disk keeps its copy until you delete the disk. Other nodes keep their packages and configuration.",
  },
  original: {
    keptOn: "{node} still keeps the data from before the protection.",
    title: "Release Original Data on {node}",
    action: "Delete",
    text: "This deletes the data from before a service was protected, and cannot be undone. It may be the last copy: first make sure that the service runs with all its data.",
    none: "The node reports no original data.",
  },
};

export const phrases = {
  "attention.protection-unfinished":
    "The protection of {group} is unfinished. Its service does not fail over, and may be down.",
  "attention.protection-missing":
    "{node} is not known to be ready to run {group} on the cluster's data. Update or restart its agent.",
  "cancelled.service-runs": "{user} cancelled the operation. The service runs as before.",
  "commands.none-service-data": "pcs and crm cannot move or delete a service's data.",
  "field.data-folder.not-movable":
    "The system or the cluster uses this folder, or its path is too long or has a colon.",
  "protection.address-taken": "Another machine uses {address}. Choose a free address.",
  "protection.changed-meanwhile":
    "Another program wrote to {folder} during the last copy. The service runs as before. End that program, and try again.",
  "protection.dependant":
    "{unit} depends on these services, and would stop with them. Protect it too, or stop it first.",
  "protection.container-anonymous-volume":
    "{service} has files in {about}, in a volume without a name that its next restart would lose. Copy them to a named volume first.",
  "protection.container-folder-left": "{service} mounts {folder}, so it cannot be left out.",
  "protection.container-command-unknown":
    "{service} was not created by a plain `podman run`, so a standby cannot repeat it. Create it again with that command.",
  "protection.container-hidden":
    "{service} runs containers that are rootless, or that its unit does not name. Run each as root with a name, and protect the container itself.",
  "protection.container-id-in-unit":
    "{about} contains the id of {service}, which differs on a standby. Let the unit create the container, or use only its name.",
  "protection.container-layer":
    "{service} has written to {folder} outside its volumes. These files do not fail over. If a unit creates the container, the restart deletes them. If they matter, move them to a volume first.",
  "protection.container-network":
    "The network {about} of {service} cannot be copied. Use the host's network, the default one, or a bridge of Docker or Podman 4 and later.",
  "protection.container-option":
    "{service} uses `{about}` in a way that ties it to this server. Create it again without that.",
  "protection.container-other-unit":
    "{about} would start {service} behind the cluster's back. Stop and disable that unit, and start the containers by hand or with Compose.",
  "protection.container-pod":
    "{service} is part of a pod or a swarm, which cannot be copied to a standby. Run it as a container of its own.",
  "protection.container-random-port":
    "{service} publishes a random port, which would change in a failover. Create it again with a fixed port.",
  "protection.container-removes-itself":
    "{service} was started with `--rm`, so stopping it would delete it. Create it again without that option.",
  "protection.container-two-starters":
    "{about} runs {service}, but its restart policy could also start it without its data. Remove the restart policy.",
  "protection.container-volume":
    "The volume {about} of {service} has a driver or device of its own, and cannot be moved. Use a plain volume or a bind mount.",
  "protection.backup-guarded":
    "{job} on {node} backs up the service's data. It will run only while {node} is the owner, because the folders are empty otherwise. They become mounts, so remove options such as --one-file-system.",
  "attention.backup-not-running":
    "The backup in {jobs} does not run on {node}, because {node} is not the owner of {group}.",
  "protection.cron-not-movable":
    "A job in {file} has just changed, or has no time of its own. Give it a line with a time in /etc/cron.d, and try again.",
  "protection.data-elsewhere": "The newest data is on the local disk of {node}. Choose that node.",
  "protection.data-in-shared-folder":
    "{service} keeps {path} among other programs' files. Move it to a folder of its own first.",
  "protection.data-uncertain": "{service} may have data that was not found. Check the list of folders.",
  "protection.database-left": "{folder} has the database of {service}, and cannot be left out.",
  "protection.disk-not-free":
    "{disk} is not a cluster disk that is alone in its group. Create a disk for this service.",
  "protection.disk-offline": "No node serves the data of {group}. Bring it online first.",
  "protection.folder-in-use":
    "{program} (process {pid} on {node}) uses {folder}, and its writes would be lost. End it or leave the folder, then try again.",
  "protection.folder-left": "{folder} is left out, and will be missing after a failover.",
  "protection.mount-point":
    "{mountPoint} on {node} is a file system of its own, which cannot be set aside. Choose folders inside it, or move the data into a subfolder there and point the service at it.",
  "protection.needs-unknown":
    "Not all packages and files of {service} could be found, so a standby would be incomplete. The server's list of services says why.",
  "protection.network-folder":
    "{folder} on {node} is on a network file system. Leave it out, and mount it on every node.",
  "protection.link-left":
    "{link} is a link to {target}, which does not fail over. If that is data, go back and add its folder.",
  "protection.not-surveyed":
    "{folder} has too many files to check them all. It may need more space and time than planned, and links in it may lead to data that does not fail over.",
  "protection.no-room-to-return":
    "{node} may lack the {neededMib} MiB for copying the data back. Stop Protecting needs them. So does the wizard if the service fails to start, which then stays down.",
  "protection.no-inodes":
    "The data has {files} files, but {place} can hold only {freeFiles} more. Grow the disk.",
  "protection.too-many-files":
    "The data has {files} files, but a synchronised folder holds at most {max}. Use a cluster disk.",
  "protection.will-wait-for-stop":
    "Give {unit} up to {seconds} s to stop. If it hangs, its failover waits that long.",
  "protection.no-space":
    "The data needs {neededMib} MiB, but {place} has only {freeMib} MiB free. Make room or grow the disk.",
  "protection.node-silent":
    "{node} does not answer, and may have the newest data. Start it. If it is lost, replace its server, or evict it; a pair with watchdog fencing cannot evict a node.",
  "protection.none": "{group} has no service from Protect This Service.",
  "protection.not-a-folder":
    "{folder} on {node} is not a folder, or its path has a symbolic link. Enter the real path.",
  "protection.not-current-here": "This copy is not the service's current data, so it was not used.",
  "protection.not-protectable":
    "{service} belongs to the system or the cluster, or has no unit that Pacemaker can run.",
  "protection.not-reached": "No connection. Check the owner's firewall",
  "protection.not-running": "{service} does not run on {node}. Start it first.",
  "protection.not-started":
    "{unit} did not keep running on the cluster's copy, and is back in its own folders. Its log says why.",
  "protection.nothing-kept": "{node} reports no such original data.",
  "protection.original-needed":
    "The cluster does not run {group} now, so its original data may still be needed.",
  "protection.other-resource":
    "{resource} may use the service's folders. Delete it or move it to another group first.",
  "protection.own-address":
    "{service} listens on port {port} only at {address}, which a standby does not have. Let it listen on all addresses.",
  "protection.pause-too-long":
    "Copying the last changes takes {seconds} s, more than the allowed {limit} s. The service runs as before. Allow more time, or try at a quieter hour.",
  "protection.service-left": "{service} works with the chosen services, but stays behind in a failover.",
  "protection.shared-data": "{service} also keeps data in {folder}. Protect it together with these services.",
  "protection.stop-first":
    "Use Stop Protecting on {group} first, so that its service keeps running with its data. To end the service instead, take it offline first.",
  "protection.unit-in-data":
    "The unit file {file} is in a data folder, where a standby cannot read it. Move it to `/etc/systemd/system`.",
  "protection.will-add-address": "Add the address {address}.",
  "protection.will-copy":
    "Copy {folder} to the disk {group} while the service runs. Its path stays the same.",
  "protection.will-hand-over": "Restart these units and hand them to the cluster: {units}.",
  "protection.will-move-cron": "Run the service's jobs from {file} on the owner only.",
  "protection.analysis-failed":
    "These servers cannot form a cluster yet. The failed checks say why. The service runs as before.",
  "protection.disk-in-file":
    "A disk in a file takes small synchronous writes at about half the speed. DRBD's maker LINBIT advises against it, because it may hang when memory runs out. A spare disk or a volume group with free space avoids both.",
  "protection.disk-too-small": "The data needs a disk of at least {neededMib} MiB.",
  "protection.needs-disk":
    "A replicated disk needs exactly two nodes on one network. You can also create a shared disk, and choose it here.",
  "protection.needs-fencing":
    "Data cannot fail over safely without fencing. Switch on watchdog fencing, or add a fence device.",
  "protection.no-drbd":
    "The kernel of {node} has no DRBD module, so it cannot replicate a disk. A disk needs a kernel or a package that has it.",
  "protection.no-room-for-disk":
    "The disk needs {sizeMib} MiB, but {node} can spare only {freeMib} MiB. Make room, or enlarge the server's disk.",
  "protection.no-shared-network":
    "The two servers share no IPv4 subnet, so no address can move between them. Use New Cluster first.",
  "protection.pair-stays":
    "The cluster {cluster} stays, because a node does not answer or the service's data is left. Run the wizard again, or destroy the cluster.",
  "protection.not-back": "{node} has not come back",
  "protection.ports-closed":
    "The firewall of {node} blocks {ports}, and the console changes only firewalld and ufw. Allow these ports for the other servers.",
  "protection.same-name": "Both servers are called {node}. Give the standby another host name.",
  "protection.server-silent": "The agent of {node} does not answer. Start it, or choose another server.",
  "protection.size-unknown": "The size of {folder} is not known. Go back, and enter the size of the disk.",
  "protection.watchdog-limits":
    "A server resets itself when it reaches neither its partner nor {witness}. Never pause one of the virtual machines: its watchdog pauses too.",
  "protection.will-make-disk":
    "Make the replicated disk {group} of {sizeMib} MiB. A crash then loses nothing that the service has flushed to disk.",
  "protection.clear-text": "All data crosses the clients' network {network} in clear text.",
  "protection.will-encrypt":
    "Encrypt its replication with IPsec, because clients also use the network {network}",
  "protection.will-make-pair":
    "Make the cluster {cluster} of {node} and {standby}, with watchdog fencing and the witness {witness}.",
  "protection.will-open": "Open {ports} in the firewall of {node}, only for the other servers.",
  "protection.will-use-file": "Keep the disk's copy on {node} in a file in {folder}.",
  "protection.will-use-volume": "Keep the disk's copy on {node} in a new volume of the volume group {group}.",
  "cancelled.standby-copy":
    "{user} stopped waiting. The cluster runs the service, and goes on copying to the standbys.",
  "field.store.not-on-disk": "A synchronised folder uses no cluster disk.",
  "protection.copy-incomplete":
    "The cluster runs {group}, but a standby still lacks files, so a failover would lose them. The Storage page says why.",
  "protection.database-needs-disk":
    "{path} holds a database, which a synchronised folder would corrupt. It needs a replicated or shared disk.",
  "protection.folder-instead":
    "These servers allow only a synchronised folder, which protects less than a disk.",
  "protection.folder-may-lose":
    "{folder}: after a crash, the changes since the last round are missing, usually those of a few seconds. A file that is written without a break is not copied, nor are extended attributes.",
  "protection.hard-link": "Hard links such as {path} become separate files on a standby.",
  "protection.has-acl":
    "{path} has an ACL, which a synchronised folder does not copy. Use owner and group instead, or choose a disk.",
  "protection.move-may-lag":
    "A planned move waits 10 s for the last round. If that takes longer, the service starts before its last files arrive.",
  "protection.no-first-copy":
    "A standby got no complete copy of {group}. The service runs as before. Check SSH and the free space on all nodes.",
  "protection.no-ssh":
    "A synchronised folder needs an SSH server on {node}, with an Ed25519 host key (ECDSA in FIPS mode). Install `openssh-server`.",
  "protection.not-owner": "The service's group does not run on this node. Bring it online, and try again.",
  "protection.replicate-database":
    "{path} holds a database, which needs a disk or its own replication. Use New Replicated Database in the cluster, and point the other services at its address. Then protect them without the database.",
  "protection.set-id": "Set-ID bits such as that of {path} are missing on a standby.",
  "protection.special-file":
    "{path} is a socket, pipe or device, which a synchronised folder cannot copy. Let the service keep it in `/run`, or choose a disk.",
  "protection.unfetched":
    "Another node may still have newer files of {group}. Wait until the Storage page shows a complete round, then use Stop Protecting.",
  "protection.will-copy-files":
    "Copy {folder} to the synchronised folder of {group} while the service runs. Its path stays the same.",
  "protection.will-synchronise":
    "Make a synchronised folder in {directory} on all nodes. They get SSH keys for root that open only this folder.",
  "step.await-copies": "Wait until the standbys have the last changes",
  "step.await-fetched": "Wait until the owner has the files of all nodes",
  "step.await-first-copy": "Copy the folder to the standbys",
  "section.new-pair": "New cluster",
  "section.service": "Service",
  "section.standby": "Standby",
  "step.wait-for-servers": "Wait until the servers answer",
  "revised.protection-begun": "Protection of {group} begun",
  "revised.protection-finished": "Service of {group} handed to the cluster",
  "revised.protection-ending": "Service of {group} taken from the cluster",
  "revised.protection-ended": "Protection of {group} ended",
  "step.allow-units": "Allow the service on {node}",
  "step.connect-as-client": "Connect to {address}, port {port}, as a client",
  "step.copy-service-data": "Copy the data while the service runs",
  "step.guard-units": "Tie the units on {node} to their data",
  "step.hand-back": "Run the service on the local disk of {node}",
  "step.hand-over": "Copy the last changes, and restart on the cluster's copy",
  "step.plan-protection": "Check the services and all nodes",
  "step.release-original": "Delete the original data",
  "step.service-paused": "The service paused for {seconds} s",
} as const;

export const operations = {
  "service/protect": "Protect service",
  "service/protect-on-new-pair": "Protect service on a new pair",
  "service/stop-protecting": "Stop protecting",
  "service/release-original": "Release original data",
};

export const protectionWords = {
  screens: { serviceProtection },
  phrases,
  operations,
  remedies: { "stop-protecting": serviceProtection.verbs["stop-protecting"] },
} as const;
