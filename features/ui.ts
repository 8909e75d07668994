import { ChartLine, HardDrive, Percent, Siren, Split, Workflow } from "lucide-react";
import type { ComponentType } from "react";
import type { FeaturePage } from "@/components/place/place";
import type { Verb } from "@/components/verbs/verb";
import { applicationVerbs } from "@/features/application-templates/ui/application-verbs";
import { availabilityVerbs } from "@/features/availability/ui/availability-verbs";
import { backupVerbs } from "@/features/backups/ui/backup-verbs";
import { CloudLine } from "@/features/cloud/ui/cloud-line";
import { ClockLine } from "@/features/cluster-time/ui/clock-line";
import { ClockNotice } from "@/features/cluster-time/ui/clock-notice";
import { timeVerbs } from "@/features/cluster-time/ui/time-verbs";
import { TimeServiceLabel, TimeWords } from "@/features/cluster-time/ui/time-words";
import { consolePairVerbs } from "@/features/console-pair/ui/console-pair-verbs";
import { databaseVerbs } from "@/features/database-replication/ui/database-verbs";
import { definitionFileVerbs } from "@/features/definition-file/ui/definition-file-verbs";
import { drillVerbs } from "@/features/drills/ui/drill-verbs";
import { CostPanel } from "@/features/failover-cost/ui/cost-panel";
import { farmVerbs } from "@/features/load-balancing/ui/farm-verbs";
import { logVerbs } from "@/features/logs/ui/log-verbs";
import { maintenanceWindowVerbs } from "@/features/maintenance-windows/ui/window-verbs";
import { notificationVerbs } from "@/features/notifications/ui/notification-verbs";
import { patchingVerbs } from "@/features/patching/ui/patching-verbs";
import { performanceVerbs } from "@/features/performance/ui/performance-verbs";
import { scheduledMoveVerbs } from "@/features/planning/ui/move-verbs";
import { PendingNotice } from "@/features/planning/ui/pending-notice";
import { planningVerbs } from "@/features/planning/ui/planning-verbs";
import { priorityVerbs } from "@/features/planning/ui/priority-verbs";
import { standbyVerbs } from "@/features/planning/ui/standby-verbs";
import { retentionVerbs } from "@/features/retention/ui/retention-verbs";
import { storageVerbs } from "@/features/storage/disks/ui/storage-verbs";
import { targetVerbs } from "@/features/storage/iscsi-target/ui/iscsi-target-verbs";
import { remoteSiteVerbs } from "@/features/storage/remote-site/ui/remote-site-verbs";
import { diskVerbs } from "@/features/storage/replicated-disks/ui/disk-verbs";
import { ReplicatedDiskLines } from "@/features/storage/replicated-disks/ui/replicated-disk-lines";
import { upkeepVerbs } from "@/features/storage/replicated-disks/ui/upkeep-verbs";
import { sharedDiskVerbs } from "@/features/storage/shared-disks/ui/shared-disk-verbs";
import { snapshotVerbs } from "@/features/storage/snapshots/ui/snapshot-verbs";
import { folderVerbs } from "@/features/storage/synced-folders/ui/folder-verbs";

/** What features add to the screens. One line per feature in each list. Pages and dialogs load on demand. */

/** Pages, by the kinds in features/protocol.ts. Does not compile while one is missing. */
export const featurePages: {
  [Kind in FeaturePage["kind"]]: () => Promise<ComponentType<Extract<FeaturePage, { kind: Kind }>>>;
} = {
  drills: () => import("@/features/drills/ui/drills-page").then((m) => m.DrillsPage),
  availability: () => import("@/features/availability/ui/availability-page").then((m) => m.AvailabilityPage),
  performance: () => import("@/features/performance/ui/performance-page").then((m) => m.PerformancePage),
  notifications: () =>
    import("@/features/notifications/ui/notifications-page").then((m) => m.NotificationsPage),
  planning: () => import("@/features/ui-planning").then((m) => m.PlanningWithTabs),
  logs: () => import("@/features/logs/ui/logs-page").then((m) => m.LogsPage),
  storage: () => import("@/features/ui-storage").then((m) => m.StorageWithPanels),
  farms: () => import("@/features/load-balancing/ui/farms-page").then((m) => m.FarmsPage),
  backups: () => import("@/features/backups/ui/backups-page").then((m) => m.BackupsPage),
  retention: () => import("@/features/retention/ui/retention-page").then((m) => m.RetentionPage),
};

/** Icons of pages in the tree. */
export const pageIcons = {
  storage: HardDrive,
  drills: Siren,
  availability: Percent,
  performance: ChartLine,
  planning: Workflow,
  farms: Split,
} as const;

/** Hints below the clusters on the dashboard. */
export const dashboardHints = {
  notifications: () => import("@/features/notifications/ui/setup-hint").then((m) => m.SetupHint),
} as const;

/** Hints below the tokens of programs. */
export const tokenHints = {
  metrics: () => import("@/features/metrics/ui/metrics-hint").then((m) => m.MetricsHint),
} as const;

/** Commands, each with its dialog. */
export const featureVerbs: readonly Verb[] = [
  ...applicationVerbs,
  ...consolePairVerbs,
  ...timeVerbs,
  ...definitionFileVerbs,
  ...drillVerbs,
  ...storageVerbs,
  ...diskVerbs,
  ...upkeepVerbs,
  ...sharedDiskVerbs,
  ...patchingVerbs,
  ...maintenanceWindowVerbs,
  ...availabilityVerbs,
  ...performanceVerbs,
  ...logVerbs,
  ...notificationVerbs,
  ...backupVerbs,
  ...retentionVerbs,
  ...targetVerbs,
  ...remoteSiteVerbs,
  ...snapshotVerbs,
  ...folderVerbs,
  ...planningVerbs,
  ...standbyVerbs,
  ...priorityVerbs,
  ...scheduledMoveVerbs,
  ...databaseVerbs,
  ...farmVerbs,
];

/** Lines below the name of a cluster. */
export const clusterLines = [ClockLine, ReplicatedDiskLines, CloudLine] as const;

/** Panels below the groups on a cluster's page. */
export const clusterPanels = [CostPanel] as const;

/** Notices on a cluster's page. Each replaces the attention items of its kind. */
export const clusterNotices = [{ kind: "clock-wrong", Notice: ClockNotice }] as const;

/** Notices above every page of a cluster. */
export const pageNotices = { PendingNotice } as const;

/** Facts of a server. */
export const serverFacts = [{ name: "time", Label: TimeServiceLabel, Value: TimeWords }] as const;

/** Pages of the New Cluster wizard. */
export const wizardQuestions = {
  time: () => import("@/features/cluster-time/ui/time-question").then((m) => m.timeQuestion),
} as const;

/** Witnesses of Configure Quorum beside a server, by the decision that each sets. */
export const witnessKinds = {
  diskWitness: () => import("@/features/disk-witness/ui/disk-witness-kind").then((m) => m.diskWitnessKind),
} as const;

/** Commands that the last page of the New Cluster wizard offers. */
export const nextSteps = ["new-cluster-disk", "new-application"] as const;
