import type { RetentionKind } from "@/features/retention/protocol";
import {
  type OldRows,
  oldEvents,
  oldOperations,
  oldRevisions,
} from "@/features/retention/server/old-history";
import { Prisma } from "@/server/database/generated/client";

const { sql } = Prisma;

/** The job deletes rows that are older than a number of days, an owner's limit, or `UNDERSTUDY_HISTORY_DAYS`. */
export interface AgeRule {
  days: number | RetentionKind | "history";
  old: OldRows;
}

/**
 * - `owner`: rows go with the object that they describe.
 * - `state history`: server/history/retention.ts deletes them.
 * - `for ever`: nothing deletes them.
 */
type Rule = AgeRule | "owner" | "state history" | "for ever";

const expired = (days: number): AgeRule => ({ days, old: (before) => sql`t."expiresAt" < ${before}` });

/** How long the rows of each table are kept. Does not compile while a model is missing; a test compares it with README.md. */
export const retentionTable: Readonly<Record<Prisma.ModelName, Rule>> = {
  Drill: { days: "history", old: (before) => sql`t."startedAt" < ${before}` },
  ScheduledMove: {
    days: 30,
    old: (before) => sql`t."at" < ${before} AND t."state" NOT IN ('planned', 'started')`,
  },

  Event: { days: "events", old: oldEvents },
  Operation: { days: "operations", old: oldOperations },
  DefinitionRevision: { days: "revisions", old: oldRevisions },
  ServiceSpan: { days: "availability", old: (before) => sql`t."to" < ${before}` },
  MaintenanceWindow: {
    days: "availability",
    old: (before) => sql`t."to" < ${before} AND t."pending" IS NULL`,
  },

  // The alert of a cluster that has ended never ends. The console's own alerts have the id of zeros.
  NotificationAlert: {
    days: 30,
    old: (before) => sql`t."endedAt" < ${before} OR (t."begin" < ${before}
      AND t."clusterId" <> '00000000-0000-0000-0000-000000000000'
      AND t."clusterId" NOT IN (SELECT "id" FROM "Cluster" WHERE "endedAt" IS NULL))`,
  },
  NotificationDelivery: { days: 30, old: (before) => sql`t."dueAt" < ${before} AND t."state" <> 'waiting'` },
  Backup: {
    days: 400,
    old: (before) => sql`t."requestedAt" < ${before} AND (t."deletedAt" IS NOT NULL OR t."state" = 'failed')`,
  },

  Session: expired(1),
  Verification: expired(1),
  Invitation: expired(30),
  JoinToken: expired(30),
  ApiToken: expired(30),

  StateSpan: "state history",
  StateChange: "state history",
  LoadSample: "state history",

  Server: "owner",
  Node: "owner",
  Network: "owner",
  NetworkInterface: "owner",
  Group: "owner",
  Resource: "owner",
  ResourceDependency: "owner",
  FenceDevice: "owner",
  FenceTest: "owner",
  Departure: "owner",
  QuietTime: "owner",
  Acknowledgement: "owner",
  DrillSchedule: "owner",
  UpdateWindow: "owner",
  ServiceCheck: "owner",
  NotificationChannel: "owner",
  BackupPlan: "owner",
  RetentionLimit: "owner",
  Account: "owner",
  ProviderLink: "owner",
  Directory: "owner",
  DirectoryLink: "owner",
  TwoFactor: "owner",
  ClusterRole: "owner",

  AuditEntry: "for ever",
  DeletedOperation: "for ever",
  User: "for ever",
  Cluster: "for ever",
  Upgrade: "for ever",
};
