import { z } from "zod";
import {
  applicationApi,
  applicationAttention,
  applicationOperations,
  applicationReport,
  applicationTasks,
} from "@/features/application-templates/protocol";
import { availabilityPage } from "@/features/availability/page";
import {
  availabilityApi,
  availabilityAttention,
  availabilityConfiguration,
  availabilityEnvironment,
  availabilityRemedies,
} from "@/features/availability/protocol";
import {
  backupAttention,
  backupConfiguration,
  backupEnvironment,
  backupSettings,
  backupsApi,
} from "@/features/backups/protocol";
import {
  asCloudAddress,
  CLOUD_FENCE_TYPE,
  cloudApi,
  cloudAttention,
  cloudRange,
  cloudState,
  cloudTasks,
} from "@/features/cloud/protocol";
import {
  checkTime,
  timeAttention,
  timeDecision,
  timeEdits,
  timeOperations,
  timePackages,
  timeProperties,
  timeReport,
  timeSettings,
  timeState,
  timeTasks,
} from "@/features/cluster-time/protocol";
import { consolePairOperations, consolePairTasks } from "@/features/console-pair/protocol";
import {
  databaseAttention,
  databaseOperations,
  databasePackages,
  databaseRemedies,
  databaseReport,
  databaseState,
  databaseTasks,
} from "@/features/database-replication/protocol";
import { definitionFileApi, definitionFileOperations } from "@/features/definition-file/protocol";
import {
  diskWitnessAttention,
  diskWitnessDecision,
  diskWitnessEdits,
  diskWitnessPackages,
  diskWitnessProperties,
  diskWitnessState,
  diskWitnessTasks,
  sbdReport,
} from "@/features/disk-witness/protocol";
import { drillPage } from "@/features/drills/page";
import { drillOperations } from "@/features/drills/protocol";
import { drillApi, type SharedSchemas } from "@/features/drills/protocol-api";
import { drillPackages, drillTasks } from "@/features/drills/protocol-faults";
import { commandApi } from "@/features/equivalent-commands/protocol";
import { failoverCostApi } from "@/features/failover-cost/protocol";
import { farmPage } from "@/features/load-balancing/page";
import {
  farmApi,
  farmAttention,
  farmOperations,
  farmPackages,
  farmRemedies,
  farmReport,
  farmState,
  farmTasks,
} from "@/features/load-balancing/protocol";
import { logPage } from "@/features/logs/page";
import { logsApi, logTasks } from "@/features/logs/protocol";
import {
  maintenanceWindowApi,
  maintenanceWindowAttention,
  maintenanceWindowRemedies,
} from "@/features/maintenance-windows/protocol";
import { metricsApi } from "@/features/metrics/protocol";
import {
  notificationConfiguration,
  notificationEnvironment,
  notificationsApi,
} from "@/features/notifications/protocol";
import { patchingApi, patchingOperations, patchingTasks } from "@/features/patching/protocol";
import { performancePage } from "@/features/performance/page";
import {
  loadReport,
  performanceApi,
  performanceAttention,
  performanceRemedies,
} from "@/features/performance/protocol";
import { planningPage } from "@/features/planning/page";
import { conflictApi } from "@/features/planning/protocol-conflicts";
import { dependencyMapApi } from "@/features/planning/protocol-map";
import {
  scheduledMoveApi,
  scheduledMoveAttention,
  scheduledMoveRemedies,
} from "@/features/planning/protocol-moves";
import {
  capacityAttributes,
  priorityApi,
  priorityAttention,
  priorityEdits,
  priorityRemedies,
} from "@/features/planning/protocol-priorities";
import {
  standbyApi,
  standbyAttention,
  standbyEdits,
  standbyRemedies,
  standbyTasks,
} from "@/features/planning/protocol-standby";
import { retentionApi } from "@/features/retention/protocol";
import { storagePage } from "@/features/storage/disks/page";
import {
  storageOperations,
  storagePackages,
  storageReport,
  storageTasks,
} from "@/features/storage/disks/protocol";
import { targetOperations, targetReport, targetTasks } from "@/features/storage/iscsi-target/protocol";
import {
  remoteSiteApi,
  remoteSiteAttention,
  remoteSiteOperations,
  remoteSiteRemedies,
  remoteSiteReport,
  remoteSiteState,
  remoteSiteTasks,
} from "@/features/storage/remote-site/protocol";
import {
  DRBD_CONSTRAINT,
  drbdReport,
  replicatedDiskApi,
  replicatedDiskAttention,
  replicatedDiskOperations,
  replicatedDiskRemedies,
  replicatedDiskState,
  replicatedDiskTasks,
} from "@/features/storage/replicated-disks/protocol";
import {
  newDiskOperations,
  newDiskPackages,
  newDiskTasks,
} from "@/features/storage/replicated-disks/protocol-new-disk";
import { upkeepOperations, upkeepTasks } from "@/features/storage/replicated-disks/protocol-upkeep";
import {
  iscsiReport,
  sharedDiskAttention,
  sharedDiskOperations,
  sharedDiskPackages,
  sharedDiskState,
  sharedDiskTasks,
} from "@/features/storage/shared-disks/protocol";
import {
  snapshotAttention,
  snapshotOperations,
  snapshotPackages,
  snapshotRemedies,
  snapshotReport,
  snapshotState,
  snapshotTasks,
} from "@/features/storage/snapshots/protocol";
import {
  folderApi,
  folderAttention,
  folderOperations,
  folderPackages,
  folderRemedies,
  folderReport,
  folderState,
  folderTasks,
  PLACEMENT_PREFIX,
} from "@/features/storage/synced-folders/protocol";

/** What features add to the protocol. One line per feature in each list. */

/** Pages of a cluster, by the part of their address after the cluster's (components/place/place.ts). */
export const clusterPages = {
  storage: storagePage,
  drills: drillPage,
  availability: availabilityPage,
  performance: performancePage,
  logs: logPage,
  planning: planningPage,
  farms: farmPage,
} as const;

/** Pages of the whole console, by their address. */
export const consolePages = ["notifications", "backups", "retention"] as const;

/** Endpoints of the API. Operations and incidents are described with these lists, so their schemas are handed in. */
export const featureApi = <
  Operation extends z.ZodType,
  Incident extends z.ZodType,
  Request extends z.ZodType,
>(
  shared: SharedSchemas<Operation, Incident> & { request: Request },
) =>
  ({
    ...applicationApi,
    ...backupsApi,
    ...retentionApi,
    ...definitionFileApi,
    ...drillApi(shared),
    ...logsApi,
    ...metricsApi,
    ...availabilityApi,
    ...maintenanceWindowApi,
    ...performanceApi,
    ...notificationsApi,
    ...patchingApi,
    ...replicatedDiskApi,
    ...remoteSiteApi,
    ...folderApi,
    ...failoverCostApi,
    ...priorityApi,
    ...standbyApi,
    ...conflictApi,
    ...dependencyMapApi,
    ...scheduledMoveApi,
    ...commandApi(shared.request),
    ...farmApi,
    ...cloudApi,
  }) as const;

/** Settings of the console, by environment variables (docs/reference/settings.md). */
export const featureEnvironment = {
  ...notificationEnvironment,
  ...backupEnvironment,
  ...availabilityEnvironment,
} as const;
const featureEnvironmentSchema = z.object(featureEnvironment);

/** The same in the console's configuration. @throws ZodError that names the variables which are wrong */
export const featureConfiguration = (environment: object) => {
  const known = featureEnvironmentSchema.parse(environment);
  return {
    ...notificationConfiguration(known),
    ...backupConfiguration(known),
    ...availabilityConfiguration(known),
  };
};

/** Requests of operations. */
export const featureOperations = [
  ...applicationOperations,
  ...consolePairOperations,
  ...timeOperations,
  ...definitionFileOperations,
  ...drillOperations,
  ...replicatedDiskOperations,
  ...newDiskOperations,
  ...upkeepOperations,
  ...sharedDiskOperations,
  ...patchingOperations,
  ...storageOperations,
  ...targetOperations,
  ...snapshotOperations,
  ...remoteSiteOperations,
  ...folderOperations,
  ...databaseOperations,
  ...farmOperations,
] as const;

/** Tasks of agents. `installable`: schema of the packages that agents may install; the list below is part of it. */
export const featureTasks = <Package extends z.ZodType>(installable: Package) =>
  ({
    ...applicationTasks,
    ...consolePairTasks,
    ...diskWitnessTasks,
    ...timeTasks,
    ...drillTasks(installable),
    ...logTasks,
    ...replicatedDiskTasks,
    ...newDiskTasks,
    ...upkeepTasks,
    ...sharedDiskTasks,
    ...patchingTasks,
    ...storageTasks,
    ...targetTasks,
    ...snapshotTasks,
    ...remoteSiteTasks,
    ...folderTasks,
    ...standbyTasks,
    ...databaseTasks,
    ...farmTasks,
    ...cloudTasks,
  }) as const;

/** Packages that agents may install. */
export const featurePackages = [
  ...diskWitnessPackages,
  ...timePackages,
  ...drillPackages,
  ...newDiskPackages,
  ...sharedDiskPackages,
  ...storagePackages,
  ...snapshotPackages,
  ...folderPackages,
  ...farmPackages,
  ...databasePackages,
] as const;

/** What administrators decide: fields of a definition. */
export const featureDecisions = {
  ...diskWitnessDecision,
  ...timeDecision,
} as const;

/** Decisions that the plan of a new cluster can contain. */
export const plannedDecisions = {
  ...timeDecision,
} as const;

/** The same fields in the properties of a cluster, where all are required. */
export const featureProperties = {
  ...diskWitnessProperties,
  ...timeProperties,
} as const;

/** Edits of a definition. Their description says what they change. */
export const featureEdits = [...diskWitnessEdits, ...timeEdits, ...priorityEdits, ...standbyEdits] as const;

/** Checks across several fields of a definition. */
export const featureChecks = [checkTime] as const;

/** Fields of a server's report. */
export const featureReports = {
  ...sbdReport,
  ...timeReport,
  ...loadReport,
  ...drbdReport,
  ...iscsiReport,
  ...storageReport,
  ...targetReport,
  ...snapshotReport,
  ...remoteSiteReport,
  ...folderReport,
  ...databaseReport,
  ...applicationReport,
  ...farmReport,
} as const;

/** Fields of a cluster's state. */
export const featureStates = {
  ...diskWitnessState,
  ...timeState,
  ...replicatedDiskState,
  ...sharedDiskState,
  ...snapshotState,
  ...remoteSiteState,
  ...folderState,
  ...databaseState,
  ...farmState,
  ...cloudState,
} as const;

/** Kinds of applications that keep something on nodes. Each needs an entry in compiler.ts, server.ts and agent.ts. */
export type ApplicationKind =
  | "database"
  | "replicated-disk"
  | "shared-disk"
  | "folder"
  | "farm"
  | "iscsi-target"
  | "remote-site"
  | "template";

/** Kinds of attention items, each with the platform's kind that it is listed after (protocol/attention.ts). */
export const featureAttention = {
  ...timeAttention,
  ...availabilityAttention,
  ...maintenanceWindowAttention,
  ...performanceAttention,
  ...diskWitnessAttention,
  ...replicatedDiskAttention,
  ...sharedDiskAttention,
  ...backupAttention,
  ...snapshotAttention,
  ...remoteSiteAttention,
  ...folderAttention,
  ...priorityAttention,
  ...standbyAttention,
  ...scheduledMoveAttention,
  ...databaseAttention,
  ...applicationAttention,
  ...farmAttention,
  ...cloudAttention,
} as const;

/** Buttons of attention items. `do` is the id of the command that the button runs on the named object. */
export const featureRemedies = [
  ...replicatedDiskRemedies,
  ...availabilityRemedies,
  ...maintenanceWindowRemedies,
  ...performanceRemedies,
  ...folderRemedies,
  ...remoteSiteRemedies,
  ...snapshotRemedies,
  ...priorityRemedies,
  ...standbyRemedies,
  ...scheduledMoveRemedies,
  ...databaseRemedies,
  ...farmRemedies,
] as const;

/** Settings that attention items can offer to configure, each with the id of the command that opens its dialog. */
export const featureSettings = { ...timeSettings, ...backupSettings } as const;

/** How the ids of constraints begin that programs of the nodes add and remove by themselves. */
export const temporaryConstraints = [DRBD_CONSTRAINT, PLACEMENT_PREFIX] as const;

/** A node's utilization attributes, from the cluster's options. Agents write them with every change of the CIB. */
export const nodeUtilization = capacityAttributes;

/** The range of the groups' addresses in a cluster with these fence devices; null: the nodes' subnets. */
export const hostedRange = cloudRange;

/** What a new resource becomes in a cluster with these fence devices. */
export const hostedResource = asCloudAddress;

/** Head starts in seconds, for fence agents that need longer than a power switch. */
export const featureHeadStarts: Readonly<Record<string, number>> = { [CLOUD_FENCE_TYPE]: 15 };
