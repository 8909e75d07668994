/** English texts about replicated databases. */
export const databases = {
  verbs: {
    "new-database": "New Replicated Database…",
    "switch-database": "Switch Over Database…",
    "database-mode": "Change Replication Mode…",
    "promote-database": "Force Promotion…",
    "add-standby": "Add Standby…",
    "copy-database": "Rebuild Standby…",
    "release-database-log": "Release Retained Log…",
    "delete-database": "Remove Database Replication…",
    "repair-database": "Repair Database…",
  },
  state: {
    protected: "protected",
    alone: "not protected",
    "no-primary": "no primary",
    offline: "offline",
    unknown: "unknown",
  },
  meaning: {
    protected: "A failover would lose nothing.",
    limited: "A failover would lose at most {seconds} s of writes.",
    alone: "No standby can take over. If the primary fails now, the database stays down until it returns.",
    "no-primary":
      "No running node is known to have all data. Start the missing nodes, or force a promotion and accept the loss.",
    offline: "The database runs on no node.",
    unknown: "The roles are changing, or a node has not reported or checked its settings.",
    weakened: "A standby would take over, but it may lose data or fail its clients.",
  },
  role: {
    primary: "Primary",
    ready: "Standby, can take over",
    standby: "Standby, not confirmed up to date",
    rejoining: "Rejoining",
    silent: "No report",
  },
  connect: {
    postgresql: "Your accounts and passwords stay valid. pg_hba.conf must admit the client on every node.",
    mariadb: "Your accounts and passwords stay valid. The account must allow the client's host.",
  },
  panel: {
    title: "{name}: {engine}, {mode}",
    node: "Node",
    unsuitable: "The state of {node} has changed. Wait, or choose another node.",
    role: "Role",
    data: "Data",
    lag: "Lag",
    postgresqlTerms:
      "The primary holds its write-ahead log (WAL) until the standby has it. The timeline counts the promotions.",
    mariadbTerms: "The GTID position names the last transaction that a node has.",
    postgresqlLog: "WAL held by its slot",
    mariadbLog: "Binary log on the primary",
    postgresqlTimeline: "Timeline",
    mariadbTimeline: "GTID position",
    at: "Measured",
    behind: "{lag}, {size}",
  },
  notes: {
    rewound: "{node} had diverged from the primary and was rewound ({at}).",
    copied: "{node} took a new copy of the primary ({at}).",
    kept: "The earlier data of {node} is in {folder}. Delete it when you no longer need it.",
    keptLog:
      "The rewind of {node} discarded WAL that had not reached the standby. It has acknowledged commits only if a session did not wait for the standby. {folder} keeps it for pg_waldump until the next rewind.",
    postgresqlConflicts:
      "Queries on {node} cancelled by replication conflicts: {count}. Run long queries on the primary.",
    mariadbConflicts: "A conflict stopped replication on {node}. The standby will be rebuilt.",
    error: "{node} could not rejoin and keeps retrying: {error}",
    server: "{node}: version {version}, port {port}, folder {folder}",
    copying: "{node} has copied {done} of about {total}.",
    copyReason: "Why {node} needed the copy: {reason}",
  },
  mode: {
    title: "Change Replication Mode",
    action: "Change Mode",
    label: "Mode",
    synchronous: "synchronous",
    asynchronous: "asynchronous",
    synchronousHint: "A failover loses no committed transaction. Every commit waits for the standby.",
    asynchronousHint:
      "Commits are faster. A failover loses up to {seconds} s of writes. So can a move just after the replication has broken.",
  },
  create: {
    open: "Open {name}",
    unchecked: "Not every node could be checked now. The set-up checks them before it changes anything.",
    title: "New Replicated Database",
    action: "Set Up Replication",
    text: "Each node keeps its own copy, so no shared disk is needed. All nodes need the same version of the database. The database restarts during set-up.",
    name: "Application name",
    engine: "Engine",
    source: "First primary",
    sourceHint: "Its data is copied to the other nodes.",
    setAside: "Set aside databases that the other nodes have. Their folders are renamed, not deleted.",
    install: "Install {engine} and create an empty database on the nodes that have none.",
    network: "Replication network",
    address: "Address for clients",
    readAddress: "Read-only address (optional)",
    instance: "Instance",
    chooseInstance: "Choose an instance",
    instanceText: "{name}, port {port}, {folder}",
    listens: "The database will listen on all addresses of each node. Replication is encrypted with TLS.",
    admitClients:
      "Let every user with a password connect to every database from the subnet of that address. Otherwise only your rules in pg_hba.conf apply.",
  },
  switch: {
    title: "Switch Over Database",
    action: "Switch Over",
    text: "The primary sends its last transactions and becomes a standby. Clients must reconnect.",
    none: "No standby is up to date.",
  },
  promote: {
    text: "The database has no primary. The node that you choose is promoted. The other nodes set their data aside and copy it.",
  },
  add: {
    title: "Add Standby",
    action: "Add Standby",
    text: "The node takes a copy of the primary in the background, and can take over when it is complete. The primary keeps serving.",
    effects:
      "{engine} is installed on {node} if it is missing. A database that {node} already has is stopped and set aside; its folder is renamed, not deleted.",
    none: "Every node has a copy. Add a node to the cluster first.",
    twoCopies: "MariaDB already has its two copies. Evict or replace one of their nodes first.",
    noPrimary: "This needs a running primary.",
  },
  copy: {
    title: "Rebuild Standby",
    action: "Start Copy",
    text: "The standby sets its data aside and takes a new copy of the primary. It cannot take over until the copy is complete.",
    none: "This needs a running primary and a running standby.",
  },
  repair: {
    title: "Repair Database",
    action: "Repair",
    text: "Conflicting lines are commented out, and each old file is kept beside the new one. Where the nodes differ, the standby takes the settings of the primary.",
    effects:
      "The primary keeps running. A standby may restart or take a new copy, and cannot take over meanwhile.",
    byHand: "Correct these on the nodes:",
    none: "There is nothing that the console can repair.",
  },
  log: {
    title: "Release Retained Log",
    action: "Release Log",
    text: "PostgreSQL drops the slots of absent standbys and frees their WAL at its next checkpoint. MariaDB deletes its old binary logs. An absent standby may then need a full copy, which starts automatically.",
  },
};

export const databasePhrases = {
  "revised.database-created": "created replicated database {name}",
  "revised.database-deleted": "deleted replicated database {name}",
  "commands.none-standby":
    "No command of pcs or crm does this: the node needs the settings and the password of the replication.",
  "cancelled.database-copy":
    "{user} cancelled the copy. {subject} keeps running without that standby. Add Standby starts a new copy.",
  "step.inspect-database": "Check {engine} on {node}",
  "step.prepare-database": "Configure replication on {node}",
  "step.copy-database": "Copy the database to {node}",
  "step.wait-database": "Wait until {database} is ready",
  "step.database-force": "Allow the promotion of {node}",
  "step.database-copy": "Start a new copy on {node}",
  "step.database-release-log": "Release the log on {node}",
  "step.database-release": "Remove replication from {node}",
  "step.install-database": "Install {engine} on {node}",
  "step.database-erase": "Erase the database on {node}",
  "step.database-keep": "Keep the data of {database}",
  "step.database-pause": "Let commits of {database} stop waiting for standbys in maintenance",
  "finding.database-copied": "{node} is up to date and can take over.",
  "finding.database-copying":
    "The copy continues on {node} in the background. The Storage page shows its state.",
  "finding.database-paused":
    "You can stop or restart a standby that is in maintenance. It cannot take over {database} until maintenance ends.",
  "finding.database-still-waits":
    "Commits of {database} still wait for its standbys, and hang if one stops. Keep the standbys running, or end maintenance and update the agents.",
  "finding.database-newest": "{node} has the newest data.",
  "finding.database-newest-unknown":
    "It is unknown which node has the newest data. Compare the copies before you delete one.",
  "evidence.database-lsn": "WAL position {lsn}, timeline {timeline}",
  "evidence.database-gtid": "GTID position {gtid}",
  "evidence.database-succeeded": "It was the primary when it stopped, but {nodes} may have taken over since",
  "reason.database-alone": "{database} has no standby that can take over.",
  "reason.database-unconfirmed":
    "No standby of {database} is known to be up to date, because a report is missing.",
  "reason.database-no-copy": "{node} has no copy of {database}.",
  "reason.database-behind": "{node} lacks the newest data of {database}.",
  "attention.database-no-primary":
    "{database} has no primary, because no node is known to have all data. Choose the copy to keep.",
  "attention.database-awaits-newest":
    "{database} has no primary. It waits for {node}, which has the newest data. Start {node}.",
  "attention.database-awaits": "{database} has no primary. Start {nodes}, which may have the newest data.",
  "attention.database-unconfirmed":
    "{database} has no primary. {node} has the newest data, but the other nodes have not confirmed it. Start them, or promote {node}.",
  "attention.database-paused": "A standby cannot take over during maintenance.",
  "attention.database-waits": "Commits wait until {node} answers or is fenced.",
  "attention.database-copying": "{node} is catching up with the primary.",
  "attention.database-rejoin-failed": "{node} could not rejoin: {error}",
  "attention.database-log-large":
    "The primary of {database} keeps {held} MB of log for standbys, and has {free} MB free.",
  "replication.left-over":
    "{engine} on {node} is still running under an earlier replication set-up. Remove that replication first.",
  "replication.not-installed":
    "{engine} is missing or too old on {node}. Install the package {package} ({version} or newer).",
  "replication.missing":
    "{engine} is not installed on {node}. Let the set-up install it, or install version {version} or newer yourself.",
  "replication.not-initialised":
    "{engine} on {node} has no database in {detail}. If its data is on a disk, mount that disk. Otherwise let the set-up create an empty database.",
  "replication.not-mounted":
    "{detail} is in /etc/fstab of {node}, but is not mounted, so no database was created there. Mount it first.",
  "replication.empty-source":
    "{source} has no database, but {node} has one. Choose {node} as the first primary, or mount the data of {source}.",
  "replication.unit-options":
    "The service {detail} on {node} passes options to {engine}, and the cluster would start it without them. Move them to postgresql.conf.",
  "replication.not-offered":
    "The package sources of {node} do not offer {engine} {version}. Add a source that does, or install it yourself.",
  "replication.layouts-differ":
    "The database packages for {node} are those of {layout}, and for {source} those of {wanted}. Use the same system on all nodes, and install the database from the same source.",
  "replication.collations-differ":
    "{node} sorts text with {library}, and {source} with {wanted}. After a failover, indexes could give wrong results. Use the same release of the system on all nodes.",
  "step.database-initialise": "Create an empty database on {node}",
  "cancelled.database-installed":
    "{user} cancelled the set-up of {subject}. The installed packages and the empty databases stay on the nodes.",
  "replication.starts-at-boot":
    "{engine} starts at boot on {node}, but only the cluster may start it. Disable {detail} at boot.",
  "replication.port-taken":
    "Another program uses port {detail} on {node}. Stop it, or change the port of {engine} on all nodes.",
  "replication.no-login":
    "{engine} on {node} refuses the local administrator. Allow login over the socket without a password. It said: {detail}",
  "replication.replicates":
    "{engine} on {node} is already part of another replication. End that replication and remove its settings first.",
  "replication.layout":
    "{detail} on {node} is a mount point, a link, or outside the data folder. Keep all data in one ordinary folder, for example below a mount point.",
  "replication.has-primary": "A node with all data is available, so the promotion of {node} is not forced.",
  "replication.unusable": "The database on {node} is stopped or incomplete, and cannot be promoted.",
  "replication.not-standby": "{node} is not a standby of a running primary. Its data was not changed.",
  "replication.failed": "{engine} on {node} reported an error: {detail}",
  "replication.node-away": "This needs all nodes, and {node} is not up.",
  "replication.address-taken": "Another machine uses {address}. Choose a free address.",
  "replication.not-ready":
    "{database} is configured, but not ready after {seconds} s. The Storage page shows its state.",
  "replication.node-count":
    "PostgreSQL replication needs two or more nodes. MariaDB replication needs exactly two.",
  "replication.no-fencing":
    "A replicated database needs fencing, or two nodes could accept writes. Configure fencing first.",
  "replication.in-cluster":
    "The resource {resource} already uses {engine} in this cluster. Add your database to that server.",
  "replication.no-address": "{node} has no address in the network {network}.",
  "replication.no-network": "No single network of the cluster has these host addresses: {addresses}.",
  "replication.versions-differ":
    "{node} has version {version}, and {source} has {wanted}. Install the same version on all nodes.",
  "replication.has-data":
    "The database on {node} is in use: it contains {contents}. Make the node with the newest data the first primary, and choose to set the other databases aside.",
  "replication.has-newer-data":
    "{node} has a newer copy of this database than {source}. Make {node} the first primary, or choose to set its database aside.",
  "replication.not-primary": "{node} is no longer the primary. Try again when the failover has ended.",
  "replication.has-copy":
    "{node} already has a copy of the replicated {engine}. To replace it, use Rebuild Standby.",
  "replication.other-version":
    "{node} has another version of {engine} than the primary. Install version {detail} there.",
  "replication.other-settings":
    "These settings of {engine} on {node} differ from the primary: {detail}. Make them equal first.",
  "replication.too-small": "{node} has no room for a copy. It needs {detail} MB of free space.",
  "replication.two-copies":
    "{database} already has two copies, which is the limit for MariaDB. Evict or replace one of their nodes first.",
  "replication.standby-away": "{node} is not up, so it cannot take a copy. Start or resume it first.",
  "replication.not-owner":
    "{node} is not a possible owner of {database}. Add it to the possible owners first.",
  "replication.network-gone":
    "The database replicates over a network that the cluster no longer has. Add that network again first.",
  "replication.erase-away":
    "{node} does not answer, so its copy cannot be erased. Start or evict it, or keep the data.",
  "replication.no-room": "{node} has no room for a copy: it needs {needed} MB and has {free} MB free.",
  "replication.settings-differ":
    "These settings differ between {source} and {node}: {names}. Make them equal first.",
  "replication.no-database": "{resource} is not a replicated database.",
  "replication.no-primary": "{database} has no primary.",
  "replication.has-dependents": "These still run with the database: {names}. Move or delete them first.",
  "database-hazard.setting":
    "{name} is {value} on {node}, and replication needs {wanted}. Remove the line at {file}.",
  "database-hazard.running":
    "The server on {node} runs with {name} = {value}, and replication needs {wanted}. No file sets it. If a repair does not help, take the database offline and bring it online.",
  "database-hazard.managed": "Only the cluster may set {name}. Remove the line at {file} on {node}.",
  "database-hazard.override":
    "Some commits on {node} do not wait for the standby: {name} is {value}. Run there: `{file} RESET {name}`",
  "database-hazard.old-sessions":
    "Sessions on {node} that began with synchronous_commit off still have it ({value} in all). Reconnect the clients. A repair ends these sessions.",
  "database-hazard.old-agent":
    "The agent on {node} is too old to check the settings of the database. Failover works. Update the agent.",
  "database-hazard.include":
    "{file} on {node} does not include {name}, so the settings of the replication have no effect. Include that folder.",
  "database-hazard.moved":
    "{name} is {value} on {node} ({file}), but the cluster uses {wanted}. Move it back.",
  "database-hazard.invalid":
    "The database on {node} would not start again. Correct its configuration: {value}",
  "database-hazard.differs": "{name} is {value} on {node}, and {wanted} on the primary. Make them equal.",
  "database-hazard.file-differs":
    "{name} on {node} differs from the file of the primary, so a failover may lock clients out. Make them equal.",
  "database-hazard.no-locale": "{node} lacks the locale {name}, which the data needs. Generate it there.",
  "database-hazard.no-collation":
    "The primary sorts text with {name}, and {node} has another version, so indexes can give wrong results there. Install the same release of the operating system.",
  "database-hazard.writers":
    "Accounts such as {name} ({value} in all) can write on the standby through the read-only address. Repair the database, or revoke READ_ONLY ADMIN from them on {node}.",
  "database-hazard.no-extension":
    "{node} lacks the extension {name}, which the primary uses. Install it there.",
  "database-hazard.no-library": "{node} lacks the library {name}, which the primary uses. Install it there.",
  "database-hazard.no-folder":
    "{node} lacks the folder {name} of a tablespace. Create it there for the user postgres.",
  "database-hazard.no-connection": "The database {name} on {node} accepts no connection: {value}",
  "database-hazard.not-listening":
    "The database on {node} does not listen at the address and port of its clients.",
  "database-hazard.replay-paused": "Replay is paused on {node}, so its data grows old.",
  "database-hazard.backlog":
    "{node} has not applied the last {value} s of writes, so a failover takes longer. Look for a backup or a long query there.",
  "database-hazard.gaps":
    "{node} may lack rows, because a replication filter was in force. It needs a new copy when the filter is gone.",
  "database-hazard.other-standby":
    "A replica outside the cluster acknowledges commits of {node}. Turn rpl_semi_sync_slave_enabled off on that replica.",
  "database-hazard.tables":
    "A crash can lose rows of tables that are not crash-safe, such as {name} ({value} in all). Convert them to logged or InnoDB tables.",
  "database-hazard.went-back":
    "{node} was the last primary, but {name} has data that it lacks. Its folder may have been restored.",
  "database-hazard.other-database":
    "{node} and {name} have different system identifiers. One of the data folders was replaced.",
  "database-hazard.unchecked": "The database on {node} could not be checked: {value}",
  "database-hazard.unsurveyed": "The contents of the database on {node} are being checked.",
  "database-hazard.starts-at-boot":
    "The service {name} is enabled at boot on {node}, but only the cluster may start the database.",
  "database-hazard.unencrypted": "{node} offers no TLS, so replication from it is not encrypted.",
  "database-hazard.exposed":
    "The database is open at all addresses of {node}, because nftables cannot close those that it does not need: {value}",
  "database-hazard.tls-pending":
    "TLS on {node} takes effect when its database restarts, for example in a switch-over.",
  "database-hazard.backup-tool": "{node} lacks the package mariadb-backup, so a new copy needs a slow dump.",
  "database-hazard.events":
    "Replication has disabled events on the primary {node}, such as {name} ({value} in all). Enable or disable each with ALTER EVENT.",
  "database-hazard.slots":
    "Logical replication slots on {node} do not survive a failover, such as {name} ({value} in all).",
  "database-hazard.unlogged":
    "Every start or move of the replicated database empties its unlogged tables, such as {name} ({value} in all). Convert each on {node} with ALTER TABLE … SET LOGGED.",
  "database-hazard.not-reloaded":
    "Commits on {node} can hang, or fail to wait for the standby: a mistake at {file} keeps PostgreSQL from applying {name}. Correct that line now.",
  "database-hazard.archive":
    "WAL archiving on {node} fails or is stuck, so pg_wal grows ({value} files wait). Check archive_command and the log of PostgreSQL.",
  "database-hazard.idle-slots":
    "Inactive replication slots on the standby {node} hold WAL and can delay vacuum, such as {name} ({value} in all). Drop the unused ones there with pg_drop_replication_slot.",
  "database-hazard.wal-link":
    "pg_wal on {node} is a link to {value}. The next full copy puts the WAL back into the data folder, so keep room for it there.",
  "step.database-source": "Identify the database to replicate",
  "step.database-repair": "Repair the settings on {node}",
  "step.database-withdraw": "Discard an unfinished copy on {node}",
  "step.database-connect": "Connect to {address} from {node}",
  "finding.database-repaired": "The settings are in force.",
  "finding.database-found": "Version {version}, port {port}, folder {folder}. Databases: {contents}",
  "finding.database-answers": "Port {port} accepts connections.",
  "finding.database-no-answer":
    "Port {port} accepts no connection from {node}. Check that the firewall admits your clients.",
  "attention.database-weakened": "{database} is not protected: a failover may lose data or fail its clients.",
  "attention.database-hazard": "The replication of {database} needs attention.",
  "replication.several-instances":
    "{node} has several instances of {engine}: {detail}. Choose the one to replicate.",
  "replication.no-instance":
    "{node} has no instance {detail} of {engine}. Create it there, or choose another.",
  "replication.lacks": "{node} lacks what the primary uses: {detail}. Install or create it there first.",
  "replication.not-running": "{engine} on {node} is stopped or rejoining. Try again when it runs.",
  "replication.copy-fails":
    "The copy to {node} fails: {error}. The primary keeps serving, and the node keeps retrying.",
  "replication.copy-idle":
    "{node} is not copying. It begins by itself when it is up and the database has a primary.",
};

export const databaseOperationTypes = {
  "database/create": "Set up database replication",
  "database/add-standby": "Add standby",
  "database/delete": "Remove database replication",
  "database/promote": "Force promotion",
  "database/repair": "Repair database",
  "database/copy": "Rebuild standby",
  "database/release-log": "Release retained log",
};

export const databaseRemedies = {
  "promote-database": databases.verbs["promote-database"],
  "add-standby": databases.verbs["add-standby"],
  "repair-database": databases.verbs["repair-database"],
  "copy-database": databases.verbs["copy-database"],
  "release-database-log": databases.verbs["release-database-log"],
};

export const databaseWords = {
  screens: { databases },
  phrases: databasePhrases,
  operations: databaseOperationTypes,
  remedies: databaseRemedies,
} as const;
