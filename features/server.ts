import { addingOperations } from "@/features/application-templates/server/add-application";
import { applicationHandlers } from "@/features/application-templates/server/application-handlers";
import { creatingOperations } from "@/features/application-templates/server/create-application";
import { templateLifecycle } from "@/features/application-templates/server/lifecycle";
import { startsAtBoot } from "@/features/application-templates/server/starts-at-boot";
import {
  availabilityHandlers,
  deleteAvailability,
  serviceFigures,
  startAvailability,
} from "@/features/availability/server/availability";
import { backupHandlers, startBackups } from "@/features/backups/server/backups";
import { cloudSettings } from "@/features/cloud/server/check-cloud";
import { cloudHandlers } from "@/features/cloud/server/cloud-handlers";
import { cloudPart, unroutedAddresses, witnessProposal } from "@/features/cloud/server/cloud-state";
import { startCloudWatch } from "@/features/cloud/server/cloud-watch";
import { erasedCopies } from "@/features/cloud/server/hazards";
import { clockPart } from "@/features/cluster-time/server/clock-state";
import { clockWrong } from "@/features/cluster-time/server/clock-wrong";
import { timeOperations } from "@/features/cluster-time/server/time-operations";
import { timeSettings } from "@/features/cluster-time/server/time-settings";
import { consolePairOperations } from "@/features/console-pair/server/move-console";
import { refuseMovedConsole } from "@/features/console-pair/server/moved-mark";
import { databaseOperations } from "@/features/database-replication/server/database-operations";
import { databasesPart } from "@/features/database-replication/server/database-state";
import {
  databaseHazard,
  databaseLogLarge,
  databaseNotProtected,
} from "@/features/database-replication/server/database-troubles";
import { databaseLifecycle } from "@/features/database-replication/server/lifecycle";
import { definitionFileHandlers } from "@/features/definition-file/server/definition-file-handlers";
import { importOperations } from "@/features/definition-file/server/import-operation";
import { diskWitnessLost } from "@/features/disk-witness/server/disk-witness-lost";
import { diskWitnessSettings } from "@/features/disk-witness/server/disk-witness-settings";
import { diskWitnessPart } from "@/features/disk-witness/server/disk-witness-state";
import { plannedFailures } from "@/features/drills/server/drill-failures";
import { drillHandlers } from "@/features/drills/server/drill-handlers";
import { readDrillOutages } from "@/features/drills/server/drill-outages";
import { deleteDrillSchedules } from "@/features/drills/server/drill-store";
import { drillOperations, plannedDrills, startDrills } from "@/features/drills/server/drills";
import { commandHandlers } from "@/features/equivalent-commands/server/command-handlers";
import { failoverCostHandlers, failoverCosts } from "@/features/failover-cost/server/failover-costs";
import { farmHandlers } from "@/features/load-balancing/server/farm-handlers";
import { farmOperations } from "@/features/load-balancing/server/farm-operations";
import { farmsPart, farmTroubles } from "@/features/load-balancing/server/farm-state";
import { farmLifecycle } from "@/features/load-balancing/server/lifecycle";
import { publishFarms } from "@/features/load-balancing/server/publish-farms";
import { logHandlers } from "@/features/logs/server/log-handlers";
import {
  deleteMaintenanceWindows,
  maintenanceWindowHandlers,
  maintenanceWindows,
  plannedWindows,
  recentWindows,
  startMaintenanceWindows,
} from "@/features/maintenance-windows/server/maintenance-windows";
import { metricHandlers } from "@/features/metrics/server/metric-handlers";
import { notificationHandlers, startNotifications } from "@/features/notifications/server/notifications";
import { patchingOperations } from "@/features/patching/server/patching-operations";
import { plannedUpdates } from "@/features/patching/server/planned-updates";
import { patchingHandlers } from "@/features/patching/server/update-check";
import {
  deleteUpdateWindow,
  scheduledUpdateTimes,
  startPatching,
  updateWindowHandlers,
} from "@/features/patching/server/update-window";
import {
  deleteOldLoad,
  performanceHandlers,
  startPerformance,
} from "@/features/performance/server/performance";
import { groupsWithoutRoom } from "@/features/planning/compiler/room";
import { conflictHandlers } from "@/features/planning/server/conflict-handlers";
import { groupRuleHandlers } from "@/features/planning/server/group-rule-handlers";
import { standbyHandlers, startMutualStandby } from "@/features/planning/server/mutual-standby";
import { capacitySettings, noCapacity, priorityHandlers } from "@/features/planning/server/priorities";
import {
  deleteScheduledMoves,
  plannedMoves,
  scheduledMoveHandlers,
  startScheduledMoves,
} from "@/features/planning/server/scheduled-moves";
import { keptFrom, retentionHandlers, startRetention } from "@/features/retention/server/retention";
import { requireUnusedDisks } from "@/features/storage/disks/server/require-unused-disks";
import { storageOperations } from "@/features/storage/disks/server/rescan-disks";
import { undoSetUpOperations } from "@/features/storage/disks/server/undo-set-up";
import { targetLifecycle } from "@/features/storage/iscsi-target/server/lifecycle";
import { requireNoInitiators } from "@/features/storage/iscsi-target/server/require-no-initiators";
import { targetOperations } from "@/features/storage/iscsi-target/server/target-operations";
import { siteLifecycle } from "@/features/storage/remote-site/server/lifecycle";
import { remoteSiteOperations } from "@/features/storage/remote-site/server/remote-site-operations";
import { remoteLinksPart } from "@/features/storage/remote-site/server/remote-site-state";
import { watchRemoteSites } from "@/features/storage/remote-site/server/remote-site-troubles";
import { siteHandlers } from "@/features/storage/remote-site/server/site-handlers";
import { termRecords } from "@/features/storage/remote-site/server/term-records";
import { groupsOnDisk } from "@/features/storage/replicated-disks/model/drbd-resources";
import { copyHandlers } from "@/features/storage/replicated-disks/server/copy-handlers";
import { replicatedDiskOperations } from "@/features/storage/replicated-disks/server/data-operations";
import { deleteDiskOperations } from "@/features/storage/replicated-disks/server/delete-disk";
import { diskNotProtected } from "@/features/storage/replicated-disks/server/disk-not-protected";
import { replicatedDiskLifecycle } from "@/features/storage/replicated-disks/server/lifecycle";
import { newDiskOperations } from "@/features/storage/replicated-disks/server/new-disk";
import { replicatedDisksPart } from "@/features/storage/replicated-disks/server/replicated-disk-state";
import { shortTimeouts } from "@/features/storage/replicated-disks/server/short-timeouts";
import { upkeepOperations } from "@/features/storage/replicated-disks/server/upkeep-operations";
import { reservationOperations } from "@/features/storage/shared-disks/server/fence-by-reservations";
import { iscsiOperations } from "@/features/storage/shared-disks/server/iscsi-operations";
import { sharedDiskLifecycle } from "@/features/storage/shared-disks/server/lifecycle";
import { newSharedDiskOperations } from "@/features/storage/shared-disks/server/new-shared-disk";
import { diskUnreachable, sharedDisksPart } from "@/features/storage/shared-disks/server/shared-disk-state";
import { halfRestored } from "@/features/storage/snapshots/server/half-restored";
import { snapshotOperations } from "@/features/storage/snapshots/server/snapshot-operations";
import { snapshotDisksPart } from "@/features/storage/snapshots/server/snapshot-state";
import { snapshotsAtRisk } from "@/features/storage/snapshots/server/snapshots-at-risk";
import { folderHandlers } from "@/features/storage/synced-folders/server/compare-folder";
import { folderOperations } from "@/features/storage/synced-folders/server/folder-operations";
import {
  folderTroubles,
  syncedFoldersPart,
  watchedPathsPart,
} from "@/features/storage/synced-folders/server/folder-state";
import { folderLifecycle } from "@/features/storage/synced-folders/server/lifecycle";
import { folderVersionHandlers } from "@/features/storage/synced-folders/server/list-versions";
import { publishFolders } from "@/features/storage/synced-folders/server/publish-folders";
import type { ApplicationKind } from "@/protocol/application-kind";
import type { DeleteWithCluster } from "@/server/clusters/definition-store";
import type { FeatureConclusions } from "@/server/clusters/state-parts";
import type { FeatureOperationParts, FeatureParts } from "@/server/feature-parts";
import type { ReadOutages } from "@/server/history/measured-outage";
import type { DeleteOld } from "@/server/history/retention";
import type { PublishReport } from "@/server/live/published-report";
import type { FeatureLifecycle } from "@/server/operations/engine/commander";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import type { FeatureOperationKinds } from "@/server/operations/engine/operation-kind";
import type { Schedules } from "@/server/operations/orphaned-schedules";
import type { Ending } from "@/server/shut-down";

/** Times of planned work, which availability counts apart. */
const plannedWork =
  (parts: FeatureParts) => async (clusterId: string, within: { from: number; to: number }) => [
    ...maintenanceWindows(parts)(clusterId),
    ...(await scheduledUpdateTimes(parts.database, clusterId, within)),
  ];

/** Handlers of the endpoints that features add. One line per feature. */
export const featureHandlers = (parts: FeatureParts) =>
  ({
    ...applicationHandlers(parts),
    ...backupHandlers(parts),
    ...retentionHandlers(parts),
    ...definitionFileHandlers(parts),
    ...drillHandlers(parts, failoverCosts(parts, groupsOnDisk)),
    ...failoverCostHandlers(failoverCosts(parts, groupsOnDisk)),
    ...logHandlers(parts),
    ...availabilityHandlers(parts, plannedWork(parts), keptFrom(parts)),
    ...maintenanceWindowHandlers(parts),
    ...performanceHandlers(parts),
    ...metricHandlers(parts, recentWindows(parts), serviceFigures(parts, plannedWork(parts))),
    ...notificationHandlers(parts),
    ...patchingHandlers(parts),
    ...updateWindowHandlers(parts),
    ...copyHandlers(parts),
    ...siteHandlers(parts),
    ...folderHandlers(parts),
    ...folderVersionHandlers(parts),
    ...priorityHandlers(parts),
    ...standbyHandlers(parts, groupsWithoutRoom),
    ...conflictHandlers(parts),
    ...groupRuleHandlers(parts),
    ...scheduledMoveHandlers(parts),
    ...commandHandlers(parts),
    ...farmHandlers(parts),
    ...cloudHandlers(parts),
  }) as const;

/** Starts what features do by themselves, and returns how each of them ends. One line per feature. */
export const startFeatures = async (parts: FeatureParts): Promise<Ending[]> => [
  ...(await refuseMovedConsole(parts)),
  ...(await startMaintenanceWindows(parts)),
  ...(await startAvailability(parts)),
  ...startPerformance(parts),
  ...startBackups(parts),
  ...startRetention(parts),
  ...startDrills(parts),
  ...startPatching(parts),
  ...startNotifications(parts, plannedFailures(parts.database), recentWindows(parts)),
  ...watchRemoteSites(parts),
  ...startMutualStandby(parts),
  ...startScheduledMoves(parts),
  ...startCloudWatch(parts),
];

/** Planned work, which is dropped when its creator loses the role. One line per feature. */
export const featureSchedules = (parts: FeatureParts): Schedules[] => [
  plannedWindows(parts),
  plannedDrills(parts),
  plannedMoves(parts),
  plannedUpdates(parts),
];

/** What operations do. One line per feature. */
export const featureOperations = (parts: FeatureOperationParts): FeatureOperationKinds => ({
  ...addingOperations,
  ...creatingOperations,
  ...consolePairOperations(parts),
  ...timeOperations(parts),
  ...importOperations,
  ...drillOperations(parts, failoverCosts(parts, groupsOnDisk)),
  ...replicatedDiskOperations(parts, requireNoInitiators),
  ...newDiskOperations(parts, requireUnusedDisks),
  ...deleteDiskOperations,
  ...upkeepOperations(parts, requireUnusedDisks),
  ...iscsiOperations(parts),
  ...newSharedDiskOperations(parts, requireUnusedDisks),
  ...patchingOperations(parts),
  ...storageOperations(parts),
  ...undoSetUpOperations(parts),
  ...reservationOperations(parts),
  ...targetOperations(parts),
  ...snapshotOperations(parts, requireNoInitiators, termRecords),
  ...remoteSiteOperations(parts),
  ...folderOperations(parts),
  ...databaseOperations,
  ...farmOperations(parts),
});

/** Parts of a cluster's state, and troubles that the console looks for. One line per feature in each list. */
export const featureConclusions: FeatureConclusions = {
  states: {
    diskWitness: diskWitnessPart,
    clock: clockPart,
    replicatedDisks: replicatedDisksPart,
    sharedDisks: sharedDisksPart,
    snapshotDisks: snapshotDisksPart,
    remoteLinks: remoteLinksPart,
    syncedFolders: syncedFoldersPart,
    watchedPaths: watchedPathsPart,
    databases: databasesPart,
    farms: farmsPart,
    cloud: cloudPart,
  },
  troubles: [
    diskWitnessLost,
    clockWrong,
    diskNotProtected,
    diskUnreachable,
    shortTimeouts,
    snapshotsAtRisk,
    halfRestored,
    folderTroubles,
    noCapacity,
    unroutedAddresses,
    witnessProposal,
    erasedCopies,
    databaseNotProtected,
    databaseHazard,
    databaseLogLarge,
    farmTroubles,
    startsAtBoot,
  ],
};

/** Settings of the nodes, in the order in which they are applied. One line per feature. */
export const featureNodeSettings: readonly NodeSettings[] = [
  timeSettings,
  capacitySettings,
  cloudSettings,
  // Last: it restarts the cluster service on every node.
  diskWitnessSettings,
];

/** How the applications of each feature follow their cluster. */
export const featureLifecycles: Record<ApplicationKind, FeatureLifecycle> = {
  database: databaseLifecycle,
  "replicated-disk": replicatedDiskLifecycle,
  "shared-disk": sharedDiskLifecycle,
  folder: folderLifecycle,
  farm: farmLifecycle,
  "iscsi-target": targetLifecycle,
  "remote-site": siteLifecycle,
  template: templateLifecycle,
};

/** What viewers get of the fields that features add to a server's report. One line per feature. */
export const featurePublishedReports: readonly PublishReport[] = [publishFolders, publishFarms];

/** Outages that features measure as clients see them. One line per feature. */
export const featureOutages: readonly ReadOutages[] = [readDrillOutages];

/** What is deleted with states of the same age. One line per feature. */
export const featureRetention: readonly DeleteOld[] = [deleteOldLoad];

/** What is deleted when a cluster ends. One line per feature. */
export const featureDeletions: readonly DeleteWithCluster[] = [
  deleteDrillSchedules,
  deleteUpdateWindow,
  deleteAvailability,
  deleteMaintenanceWindows,
  deleteScheduledMoves,
];
