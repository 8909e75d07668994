import { readUnfinishedDisks } from "@/agent/disks/unfinished-disks";
import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import { checkNode } from "@/features/application-templates/agent/check-node";
import { checkSsh } from "@/features/application-templates/agent/check-ssh";
import { readBindings } from "@/features/application-templates/agent/read-bindings";
import { readBootServices } from "@/features/application-templates/agent/read-boot-services";
import { readConfiguration } from "@/features/application-templates/agent/read-configuration";
import { cloudExecutors } from "@/features/cloud/agent/cloud-tasks";
import { keepOwnTime } from "@/features/cluster-time/agent/chrony-settings-file";
import { readTime, timeUnits } from "@/features/cluster-time/agent/read-time";
import { timeExecutors } from "@/features/cluster-time/agent/time-tasks";
import { consolePairExecutors } from "@/features/console-pair/agent/console-tasks";
import { followConsole } from "@/features/console-pair/agent/follow-console";
import { databaseExecutors } from "@/features/database-replication/agent/database-tasks";
import { databaseFollower } from "@/features/database-replication/agent/follow-cluster";
import { readDatabases } from "@/features/database-replication/agent/read-databases";
import { readInstances } from "@/features/database-replication/agent/read-instances";
import { readDatabaseRecords } from "@/features/database-replication/agent/read-records";
import { diskWitnessExecutors } from "@/features/disk-witness/agent/disk-tasks";
import { disableSbd, readSbd, sbdService, sbdUnit } from "@/features/disk-witness/agent/sbd-service";
import { faultTasks } from "@/features/drills/agent/fault-tasks";
import { ledgerExecutors } from "@/features/drills/agent/ledger-tasks";
import { undoFaultCommand, undoLeftFault } from "@/features/drills/agent/undo-left-fault";
import { farmExecutors } from "@/features/load-balancing/agent/farm-tasks";
import { readFarms } from "@/features/load-balancing/agent/read-farms";
import { checkConfiguration } from "@/features/logs/agent/check-configuration";
import { readLogs } from "@/features/logs/agent/read-logs";
import { patchingExecutors } from "@/features/patching/agent/update-tasks";
import { readLoad } from "@/features/performance/agent/read-load";
import { measureUse } from "@/features/planning/agent/measure-use";
import { rescanDisks } from "@/features/storage/disks/agent/rescan-disks";
import { readTargets } from "@/features/storage/iscsi-target/agent/read-targets";
import { targetExecutors } from "@/features/storage/iscsi-target/agent/target-tasks";
import { readSiteFiles } from "@/features/storage/remote-site/agent/files-term";
import { siteFollower } from "@/features/storage/remote-site/agent/follow-cluster";
import { readKeptSiteFiles } from "@/features/storage/remote-site/agent/kept-files";
import { readReceivedCopies } from "@/features/storage/remote-site/agent/received-copies";
import { remoteSiteExecutors } from "@/features/storage/remote-site/agent/remote-site-tasks";
import { remoteSiteCommand } from "@/features/storage/remote-site/agent/update-command";
import { compareCommand } from "@/features/storage/replicated-disks/agent/compare-command";
import { replicatedDiskExecutors } from "@/features/storage/replicated-disks/agent/data-tasks";
import { newDiskExecutors } from "@/features/storage/replicated-disks/agent/disk-tasks";
import { replicatedDiskFollower } from "@/features/storage/replicated-disks/agent/follow-cluster";
import { guardCommand } from "@/features/storage/replicated-disks/agent/guard-command";
import { readDrbdCopies } from "@/features/storage/replicated-disks/agent/read-copies";
import { drbdService, readDrbd } from "@/features/storage/replicated-disks/agent/read-drbd";
import { upkeepExecutors } from "@/features/storage/replicated-disks/agent/upkeep-tasks";
import { sharedDiskFollower } from "@/features/storage/shared-disks/agent/follow-cluster";
import { iscsiExecutors } from "@/features/storage/shared-disks/agent/iscsi-tasks";
import { readIscsi } from "@/features/storage/shared-disks/agent/read-iscsi";
import { readTransports } from "@/features/storage/shared-disks/agent/read-transports";
import { sharedDiskExecutors } from "@/features/storage/shared-disks/agent/volume-tasks";
import { readSnapshots } from "@/features/storage/snapshots/agent/read-snapshots";
import { deleteExportKey } from "@/features/storage/snapshots/agent/remote-shell";
import { sendIfDue } from "@/features/storage/snapshots/agent/send-snapshot";
import { snapshotCommands } from "@/features/storage/snapshots/agent/snapshot-commands";
import { snapshotExecutors } from "@/features/storage/snapshots/agent/snapshot-tasks";
import { probeFolderCommand } from "@/features/storage/synced-folders/agent/bar-self";
import { folderExecutors } from "@/features/storage/synced-folders/agent/folder-tasks";
import { folderFollower } from "@/features/storage/synced-folders/agent/follow-cluster";
import { readSyncedFolders, readWatchedPaths } from "@/features/storage/synced-folders/agent/read-folders";
import { sweepFolders } from "@/features/storage/synced-folders/agent/sweep-folders";
import { syncFolderCommand } from "@/features/storage/synced-folders/agent/sync-command";
import type { ApplicationKind } from "@/protocol/application-kind";

/** What features add to the agent. One line per feature in each list. */

/** Executors of tasks. */
export const featureExecutors = {
  ...consolePairExecutors,
  ...diskWitnessExecutors,
  ...timeExecutors,
  ...faultTasks(readTime),
  ...replicatedDiskExecutors,
  ...newDiskExecutors,
  ...upkeepExecutors,
  ...iscsiExecutors,
  ...sharedDiskExecutors,
  "application.check-node": checkNode,
  "application.read-bindings": readBindings,
  "application.check-ssh": checkSsh,
  "application.read-configuration": readConfiguration,
  ...patchingExecutors,
  "disks.rescan": rescanDisks,
  "logs.read": readLogs,
  "service.check-configuration": checkConfiguration,
  ...targetExecutors,
  ...ledgerExecutors,
  ...snapshotExecutors,
  ...remoteSiteExecutors,
  ...folderExecutors,
  "use.measure": measureUse,
  ...databaseExecutors,
  ...farmExecutors,
  ...cloudExecutors,
} as const;

/** Fields of the server's report, each with the systemd units whose state it is read from. */
export const featureReaders = {
  sbd: { units: [sbdUnit], read: readSbd },
  time: { units: timeUnits, read: readTime },
  load: { units: [], read: readLoad },
  drbd: { units: [], read: readDrbd },
  drbdCopies: { units: [], read: readDrbdCopies },
  iscsi: { units: [], read: readIscsi },
  unfinishedDisks: { units: [], read: readUnfinishedDisks },
  transports: { units: [], read: () => readTransports() },
  iscsiTargets: { units: [], read: readTargets },
  snapshots: { units: [], read: readSnapshots },
  receivedCopies: { units: [], read: readReceivedCopies },
  keptSiteFiles: { units: [], read: readKeptSiteFiles },
  siteFiles: { units: [], read: readSiteFiles },
  syncedFolders: { units: [], read: readSyncedFolders },
  watchedPaths: { units: [], read: readWatchedPaths },
  databases: { units: [], read: readDatabases },
  databaseInstances: { units: [], read: readInstances },
  databaseRecords: { units: [], read: () => readDatabaseRecords() },
  farms: { units: [], read: readFarms },
  bootServices: { units: [], read: readBootServices },
} as const;

/** How each feature keeps its files, keys and accounts on this node in line with the cluster; or why it keeps none. */
export const clusterFollowers: Record<ApplicationKind, ClusterFollower | { nothing: string }> = {
  database: databaseFollower,
  "replicated-disk": replicatedDiskFollower,
  "shared-disk": sharedDiskFollower,
  folder: folderFollower,
  farm: { nothing: "Its resource agent removes what it made when it stops." },
  "iscsi-target": { nothing: "Its resource agent removes what it made when it stops." },
  "remote-site": siteFollower,
  template: { nothing: "A template only adds resources." },
};

/** What else is undone on a server that leaves its cluster. */
export const leaveFeatures: readonly ((timeoutMs: number) => Promise<void>)[] = [
  disableSbd,
  keepOwnTime,
  deleteExportKey,
];

/** Runs when the agent starts: completes or undoes what the previous run left unfinished. Never throws. */
export const recoverFeatures: readonly (() => Promise<void>)[] = [followConsole, undoLeftFault, sweepFolders];

/** Commands of the agent's program. Each returns the text to print. */
export const featureCommands: readonly { name: string; about: string; run(): Promise<string> }[] = [
  undoFaultCommand,
  guardCommand,
  compareCommand,
  ...snapshotCommands,
  remoteSiteCommand(sendIfDue),
  syncFolderCommand,
  probeFolderCommand,
];

/** Services that their packages enable, and that stay disabled until the feature sets them up. */
export const sleepingServices = [sbdService, drbdService] as const;
