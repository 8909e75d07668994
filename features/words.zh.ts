import {
  application,
  applicationOperationTypes,
  applicationPhrases,
} from "@/features/application-templates/words.zh";
import {
  availability,
  availabilityActions,
  availabilityPages,
  availabilityPhrases,
  availabilityRemedies,
} from "@/features/availability/words.zh";
import {
  backupActions,
  backupPages,
  backupPhrases,
  backupSettings,
  backups,
} from "@/features/backups/words.zh";
import { cloud, cloudPhrases } from "@/features/cloud/words.zh";
import {
  time,
  timeConfirmations,
  timeEditNames,
  timeOperationTypes,
  timePhrases,
  timeSettings,
} from "@/features/cluster-time/words.zh";
import { consolePair, consolePairOperationTypes, consolePairPhrases } from "@/features/console-pair/words.zh";
import {
  databaseOperationTypes,
  databasePhrases,
  databaseRemedies,
  databases,
} from "@/features/database-replication/words.zh";
import {
  definitionFile,
  definitionFileOperationTypes,
  definitionFilePhrases,
} from "@/features/definition-file/words.zh";
import { dependencyMap } from "@/features/dependency-map/words.zh";
import { diskWitness, diskWitnessEditNames, diskWitnessPhrases } from "@/features/disk-witness/words.zh";
import {
  drillActions,
  drillNotCancellable,
  drillOperationTypes,
  drillPages,
  drillPhrases,
  drills,
} from "@/features/drills/words.zh";
import { commandPhrases, equivalentCommands } from "@/features/equivalent-commands/words.zh";
import { costPhrases, failoverCost } from "@/features/failover-cost/words.zh";
import { iscsiTarget, targetOperationTypes, targetPhrases } from "@/features/iscsi-target/words.zh";
import {
  farmOperationTypes,
  farmPages,
  farmPhrases,
  farmRemedies,
  farms,
} from "@/features/load-balancing/words.zh";
import { logPages, logPhrases, logs } from "@/features/logs/words.zh";
import {
  maintenanceWindowActions,
  maintenanceWindowPhrases,
  maintenanceWindowRemedies,
  maintenanceWindows,
} from "@/features/maintenance-windows/words.zh";
import { metrics } from "@/features/metrics/words.zh";
import {
  mutualStandby,
  standbyEditNames,
  standbyPhrases,
  standbyRemedies,
} from "@/features/mutual-standby/words.zh";
import {
  notificationActions,
  notificationPages,
  notificationPhrases,
  notifications,
} from "@/features/notifications/words.zh";
import {
  patching,
  patchingActions,
  patchingConfirmations,
  patchingOperationTypes,
  patchingPhrases,
} from "@/features/patching/words.zh";
import { pendingChanges } from "@/features/pending-changes/words.zh";
import {
  nodePerformance,
  performancePages,
  performancePhrases,
  performanceRemedies,
} from "@/features/performance/words.zh";
import { planning, planningPages } from "@/features/planning/words.zh";
import {
  priorities,
  priorityEditNames,
  priorityPhrases,
  priorityRemedies,
} from "@/features/priorities/words.zh";
import { remoteSite, remoteSiteOperationTypes, remoteSitePhrases } from "@/features/remote-site/words.zh";
import {
  replicatedDiskOperationTypes,
  replicatedDiskPhrases,
  replicatedDiskRemedies,
  replicatedDisks,
} from "@/features/replicated-disks/words.zh";
import { conflictPhrases, ruleConflicts } from "@/features/rule-conflicts/words.zh";
import {
  scheduledMoveActions,
  scheduledMovePhrases,
  scheduledMoveRemedies,
  scheduledMoves,
} from "@/features/scheduled-moves/words.zh";
import { sharedDiskOperationTypes, sharedDiskPhrases, sharedDisks } from "@/features/shared-disks/words.zh";
import { snapshotOperationTypes, snapshotPhrases, snapshots } from "@/features/snapshots/words.zh";
import {
  diskColumns,
  storage,
  storageOperationTypes,
  storagePages,
  storagePhrases,
} from "@/features/storage/words.zh";
import {
  folderOperationTypes,
  folderPhrases,
  folderRemedies,
  syncedFolders,
} from "@/features/synced-folders/words.zh";
import type * as en from "@/features/words.en";

/** Chinese texts of features, with the types of the English ones. One line per feature in each list. */

type Texts<English> = { [Key in keyof English]: string };

export const featureWords: typeof en.featureWords = {
  application,
  nodePerformance,
  availability,
  maintenanceWindows,
  backups,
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
};

export const featurePhrases: Texts<typeof en.featurePhrases> = {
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
};

export const operationTypes: Texts<typeof en.operationTypes> = {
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

export const confirmations: Texts<typeof en.confirmations> = {
  ...timeConfirmations,
  ...patchingConfirmations,
};

export const featureRemedies: Texts<typeof en.featureRemedies> = {
  ...replicatedDiskRemedies,
  ...performanceRemedies,
  ...availabilityRemedies,
  ...maintenanceWindowRemedies,
  ...folderRemedies,
  ...priorityRemedies,
  ...standbyRemedies,
  ...scheduledMoveRemedies,
  ...databaseRemedies,
  ...farmRemedies,
};

export const featureSettings: Texts<typeof en.featureSettings> = {
  ...timeSettings,
  ...backupSettings,
};

export const pageTitles: Texts<typeof en.pageTitles> = {
  ...storagePages,
  ...performancePages,
  ...availabilityPages,
  ...drillPages,
  ...logPages,
  ...notificationPages,
  ...backupPages,
  ...planningPages,
  ...farmPages,
};

export const featureColumns: Texts<typeof en.featureColumns> = {
  ...diskColumns,
};

export const auditActions: Texts<typeof en.auditActions> = {
  ...drillActions,
  ...availabilityActions,
  ...maintenanceWindowActions,
  ...notificationActions,
  ...patchingActions,
  ...backupActions,
  ...scheduledMoveActions,
};

export const editNames: Texts<typeof en.editNames> = {
  ...timeEditNames,
  ...diskWitnessEditNames,
  ...priorityEditNames,
  ...standbyEditNames,
};

export const notCancellable: Texts<typeof en.notCancellable> = {
  ...drillNotCancellable,
};
