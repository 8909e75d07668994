import {
  application,
  applicationOperationTypes,
  applicationPhrases,
} from "@/features/application-templates/words.en";
import {
  availability,
  availabilityActions,
  availabilityPages,
  availabilityPhrases,
  availabilityRemedies,
} from "@/features/availability/words.en";
import {
  backupActions,
  backupPages,
  backupPhrases,
  backupSettings,
  backups,
} from "@/features/backups/words.en";
import { cloud, cloudPhrases } from "@/features/cloud/words.en";
import {
  time,
  timeConfirmations,
  timeEditNames,
  timeOperationTypes,
  timePhrases,
  timeSettings,
} from "@/features/cluster-time/words.en";
import { consolePair, consolePairOperationTypes, consolePairPhrases } from "@/features/console-pair/words.en";
import {
  databaseOperationTypes,
  databasePhrases,
  databaseRemedies,
  databases,
} from "@/features/database-replication/words.en";
import {
  definitionFile,
  definitionFileOperationTypes,
  definitionFilePhrases,
} from "@/features/definition-file/words.en";
import { diskWitness, diskWitnessEditNames, diskWitnessPhrases } from "@/features/disk-witness/words.en";
import {
  drillActions,
  drillNotCancellable,
  drillOperationTypes,
  drillPages,
  drillPhrases,
  drills,
} from "@/features/drills/words.en";
import { commandPhrases, equivalentCommands } from "@/features/equivalent-commands/words.en";
import { costPhrases, failoverCost } from "@/features/failover-cost/words.en";
import {
  farmOperationTypes,
  farmPages,
  farmPhrases,
  farmRemedies,
  farms,
} from "@/features/load-balancing/words.en";
import { logPages, logPhrases, logs } from "@/features/logs/words.en";
import {
  maintenanceWindowActions,
  maintenanceWindowPhrases,
  maintenanceWindowRemedies,
  maintenanceWindows,
} from "@/features/maintenance-windows/words.en";
import { metrics } from "@/features/metrics/words.en";
import {
  notificationActions,
  notificationPages,
  notificationPhrases,
  notifications,
} from "@/features/notifications/words.en";
import {
  patching,
  patchingActions,
  patchingConfirmations,
  patchingOperationTypes,
  patchingPhrases,
} from "@/features/patching/words.en";
import {
  nodePerformance,
  performancePages,
  performancePhrases,
  performanceRemedies,
} from "@/features/performance/words.en";
import {
  conflictPhrases,
  dependencyMap,
  mutualStandby,
  pendingChanges,
  planning,
  planningPages,
  priorities,
  priorityEditNames,
  priorityPhrases,
  priorityRemedies,
  ruleConflicts,
  scheduledMoveActions,
  scheduledMovePhrases,
  scheduledMoveRemedies,
  scheduledMoves,
  standbyEditNames,
  standbyPhrases,
  standbyRemedies,
} from "@/features/planning/words.en";
import { retention, retentionActions, retentionPages } from "@/features/retention/words.en";
import {
  diskColumns,
  storage,
  storageOperationTypes,
  storagePages,
  storagePhrases,
} from "@/features/storage/disks/words.en";
import { iscsiTarget, targetOperationTypes, targetPhrases } from "@/features/storage/iscsi-target/words.en";
import {
  remoteSite,
  remoteSiteOperationTypes,
  remoteSitePhrases,
  remoteSiteRemedies,
} from "@/features/storage/remote-site/words.en";
import {
  replicatedDiskOperationTypes,
  replicatedDiskPhrases,
  replicatedDiskRemedies,
  replicatedDisks,
} from "@/features/storage/replicated-disks/words.en";
import {
  sharedDiskOperationTypes,
  sharedDiskPhrases,
  sharedDisks,
} from "@/features/storage/shared-disks/words.en";
import {
  snapshotOperationTypes,
  snapshotPhrases,
  snapshotRemedies,
  snapshots,
} from "@/features/storage/snapshots/words.en";
import {
  folderOperationTypes,
  folderPhrases,
  folderRemedies,
  syncedFolders,
} from "@/features/storage/synced-folders/words.en";

/** Texts of features. One line per feature in each list. */

/** Texts of their screens, one namespace per feature. */
export const featureWords = {
  application,
  nodePerformance,
  availability,
  maintenanceWindows,
  backups,
  retention,
  consolePair,
  time,
  definitionFile,
  diskWitness,
  drills,
  logs,
  metrics,
  notifications,
  storage,
  replicatedDisks,
  sharedDisks,
  patching,
  iscsiTarget,
  snapshots,
  remoteSite,
  syncedFolders,
  failoverCost,
  planning,
  priorities,
  ruleConflicts,
  dependencyMap,
  mutualStandby,
  scheduledMoves,
  pendingChanges,
  equivalentCommands,
  databases,
  farms,
  cloud,
} as const;

/** Sentences that the console and agents send. */
export const featurePhrases = {
  ...applicationPhrases,
  ...consolePairPhrases,
  ...performancePhrases,
  ...availabilityPhrases,
  ...maintenanceWindowPhrases,
  ...backupPhrases,
  ...timePhrases,
  ...definitionFilePhrases,
  ...diskWitnessPhrases,
  ...logPhrases,
  ...notificationPhrases,
  ...drillPhrases,
  ...replicatedDiskPhrases,
  ...sharedDiskPhrases,
  ...patchingPhrases,
  ...storagePhrases,
  ...targetPhrases,
  ...snapshotPhrases,
  ...remoteSitePhrases,
  ...folderPhrases,
  ...costPhrases,
  ...priorityPhrases,
  ...conflictPhrases,
  ...standbyPhrases,
  ...scheduledMovePhrases,
  ...commandPhrases,
  ...databasePhrases,
  ...farmPhrases,
  ...cloudPhrases,
} as const;

/** Names of operations. */
export const operationTypes = {
  ...applicationOperationTypes,
  ...consolePairOperationTypes,
  ...timeOperationTypes,
  ...definitionFileOperationTypes,
  ...drillOperationTypes,
  ...replicatedDiskOperationTypes,
  ...sharedDiskOperationTypes,
  ...patchingOperationTypes,
  ...storageOperationTypes,
  ...targetOperationTypes,
  ...snapshotOperationTypes,
  ...remoteSiteOperationTypes,
  ...folderOperationTypes,
  ...databaseOperationTypes,
  ...farmOperationTypes,
};

/** What operations mean, for their confirmation. */
export const confirmations = {
  ...timeConfirmations,
  ...patchingConfirmations,
};

/** Buttons of attention items. */
export const featureRemedies = {
  ...replicatedDiskRemedies,
  ...performanceRemedies,
  ...availabilityRemedies,
  ...maintenanceWindowRemedies,
  ...folderRemedies,
  ...remoteSiteRemedies,
  ...snapshotRemedies,
  ...priorityRemedies,
  ...standbyRemedies,
  ...scheduledMoveRemedies,
  ...databaseRemedies,
  ...farmRemedies,
};

/** Buttons that open the dialog of a setting. */
export const featureSettings = {
  ...timeSettings,
  ...backupSettings,
};

/** Titles of pages. */
export const pageTitles = {
  ...storagePages,
  ...performancePages,
  ...availabilityPages,
  ...drillPages,
  ...logPages,
  ...notificationPages,
  ...backupPages,
  ...retentionPages,
  ...planningPages,
  ...farmPages,
};

/** Columns that only features' lists have. */
export const featureColumns = {
  ...diskColumns,
};

/** What people do besides operations, in the audit. */
export const auditActions = {
  ...drillActions,
  ...availabilityActions,
  ...maintenanceWindowActions,
  ...notificationActions,
  ...patchingActions,
  ...backupActions,
  ...retentionActions,
  ...scheduledMoveActions,
};

/** What edits of a definition change. */
export const editNames = {
  ...timeEditNames,
  ...diskWitnessEditNames,
  ...priorityEditNames,
  ...standbyEditNames,
};

/** Why operations cannot be cancelled, by their `cancellation`. */
export const notCancellable = {
  ...drillNotCancellable,
};
