import { z } from "zod";
import { backupPlaceSchema, backupSecretsSchema } from "@/features/backups/protocol-places";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { idSchema, instantSchema, nameListSchema, timeOfDaySchema } from "@/protocol/names";
import { pageQuery } from "@/protocol/page-query";
import { phraseSchema } from "@/protocol/problem";

const plan = {
  /** Off: backups are made only on request. */
  enabled: z.boolean(),
  /** Every day, by the clock of the console's machine. */
  time: timeOfDaySchema,
  /** Scheduled backups that are kept. Older ones are deleted after a new one is complete. */
  keep: z.number().int().min(1).max(365),
  place: backupPlaceSchema,
};

export const backupPlanSchema = z.strictObject({
  ...plan,
  /** Names of the secrets that are kept. With a passphrase, backups are encrypted. */
  secrets: z.array(z.string()),
  /** The secrets cannot be decrypted and must be entered again. */
  unreadable: z.literal(true).optional(),
  changedBy: z.string(),
  changedAt: instantSchema,
});
export type BackupPlan = z.infer<typeof backupPlanSchema>;

const writtenPlanSchema = z.strictObject({ ...plan, secrets: backupSecretsSchema });
export type WrittenPlan = z.infer<typeof writtenPlanSchema>;

export const backupSchema = z.strictObject({
  id: idSchema,
  /** Who requested it; null: the schedule. */
  by: z.string().nullable(),
  requestedAt: instantSchema,
  endedAt: instantSchema.nullable(),
  state: z.enum(["waiting", "running", "succeeded", "failed"]),
  /** Finished part while it is running, from 0 to 1. */
  progress: z.number(),
  /** Full name of the file. */
  file: z.string(),
  bytes: z.number().nullable(),
  /** Why it failed. */
  problem: phraseSchema.nullable(),
  /** When the schedule deleted the file, because newer ones are kept. */
  deletedAt: instantSchema.nullable(),
});
export type Backup = z.infer<typeof backupSchema>;

const none = z.strictObject({});

/** The endpoints of backups. */
const backupsApi = {
  getBackups: {
    audit: null,
    method: "get",
    path: "/api/v1/backups",
    params: none,
    query: pageQuery(idSchema),
    body: none,
    answer: z.strictObject({
      /** null: not set up. */
      plan: backupPlanSchema.nullable(),
      nextAt: instantSchema.nullable(),
      lastGood: backupSchema.nullable(),
      /** Newest first. Without `limit`, 50. */
      backups: z.array(backupSchema),
    }),
  },
  /** Backs up now, to the place of the plan. Problems `backup.not-set-up`, `backup.running`. */
  startBackup: {
    audit: "backup.start",
    method: "post",
    path: "/api/v1/backups",
    params: none,
    query: none,
    body: none,
    answer: backupSchema,
  },
  /** The file of a complete backup. Problems `backup.unknown`, `backup.gone`, `backup.other-store`. */
  downloadBackup: {
    file: true,
    inPerson: true,
    audit: "backup.download",
    method: "get",
    path: "/api/v1/backups/{id}/file",
    params: z.strictObject({ id: idSchema }),
    query: none,
    body: none,
    answer: z.strictObject({
      name: z.string(),
      type: z.string(),
      size: z.number(),
      text: z.custom<ReadableStream<Uint8Array>>(),
    }),
  },
  /** Secrets that are not given stay, unless the place changes. A new plan needs a passphrase; an empty one switches encryption off. The place is tried first. */
  changeBackupPlan: {
    inPerson: true,
    audit: "backup.change-plan",
    method: "put",
    path: "/api/v1/backup-plan",
    params: none,
    query: none,
    body: writtenPlanSchema,
    answer: backupPlanSchema,
  },
} as const;

/** Settings of the console. */
const backupEnvironment = {
  /** Hosts of S3-compatible stores that backups may be sent to, by name or address. Empty: any host. */
  UNDERSTUDY_BACKUP_HOSTS: nameListSchema.default([]),
} as const;
/** The same in the console's configuration. */
const backupConfiguration = (known: { UNDERSTUDY_BACKUP_HOSTS: string[] }) => ({
  backupHosts: known.UNDERSTUDY_BACKUP_HOSTS,
});

/** Its kinds of attention items, and the platform's kind that they are listed after. */
const backupAttention = { "backup-overdue": "drift", "backup-unencrypted": "drift" } as const;

export const backupProtocol = {
  api: backupsApi,
  environment: backupEnvironment,
  attention: backupAttention,
  settings: { backups: "backups" },
  configuration: backupConfiguration,
} as const satisfies FeatureProtocol;
