import { z } from "zod";
import { serviceIdSchema } from "@/features/service-discovery/protocol";
import { newDiskFields } from "@/protocol/disk-paths";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { cibIdSchema, idSchema, ipAddressSchema, nodeNameSchema, textSchema } from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { phraseSchema } from "@/protocol/problem";
import { resourceDefinitionSchema } from "@/protocol/resource-definition";
import { serverPathSchema, unitNameSchema } from "@/protocol/service-needs";

export const DATA_AGENT = "ocf:understudy:service-data";
export const SURVEY_SECONDS = 120;
export const MOST_LINKS = 10;
export const SSH_PORT = { min: 1, max: 65_535 };
export const SIZE_MIB = { min: 128, max: 16_000_000 };
export const DEFAULT_LAST_COPY_SECONDS = 10;
export const MOST_LAST_COPY_SECONDS = 86_400;

const foldersSchema = z.array(serverPathSchema).max(20);
const unitsSchema = z.array(unitNameSchema).max(100);
const none = z.strictObject({});

/** What the resource of the type `DATA_AGENT` says. */
export const protectedServiceSchema = z.strictObject({
  id: idSchema,
  /** Its folder on the cluster disk, or in a synchronised folder. */
  directory: serverPathSchema,
  folders: foldersSchema,
  /** Those that the cluster runs, in start order. */
  units: unitsSchema.min(1),
  /** Those that its timers start. */
  jobUnits: unitsSchema,
});
export type ProtectedService = z.infer<typeof protectedServiceSchema>;

/** Which data the units of a node may use (README.md). */
export const modeSchema = z.enum(["own", "waiting", "cluster", "returning"]);
export type Mode = z.infer<typeof modeSchema>;

const cronLinesSchema = z
  .array(
    z.strictObject({
      file: serverPathSchema,
      lineDigest: z.string().regex(/^[0-9a-f]{64}$/),
      user: z.string().regex(/^\w[\w.@$-]{0,254}$/),
    }),
  )
  .max(200);
export type CronLine = z.infer<typeof cronLinesSchema>[number];

const storeSchema = z.enum(["disk", "folder"]);
/** An operation never chooses the weaker one by itself. */
const store = storeSchema.default("disk").describe("a cluster disk or a synchronised folder, as in the plan");

const wishesSchema = z.strictObject({
  services: z.array(serviceIdSchema).min(1).max(20),
  folders: foldersSchema.describe("their data, which moves to the store"),
  store: storeSchema.optional().describe("missing: the best that the servers allow"),
  sshPort: z
    .number()
    .int()
    .min(SSH_PORT.min)
    .max(SSH_PORT.max)
    .optional()
    .describe("of all nodes, for a synchronised folder; missing: 22"),
  address: ipAddressSchema.nullable().describe("moves with the services"),
  name: newDiskFields.name
    .optional()
    .describe("of a new disk and its group; missing: after the first service"),
  sizeMib: z
    .number()
    .int()
    .min(SIZE_MIB.min)
    .max(SIZE_MIB.max)
    .optional()
    .describe("of a new disk; missing: by the size of the data"),
  encrypt: z
    .boolean()
    .optional()
    .describe("a new disk's replication; missing: unless it has a private network"),
});

const choiceSchema = wishesSchema.extend({
  node: nodeNameSchema.describe("where the services run now"),
  disk: cibIdSchema
    .nullable()
    .describe("the resource that mounts a cluster disk, alone in its group; null: a new store"),
});
export type Choice = z.infer<typeof choiceSchema>;

const pairChoiceSchema = wishesSchema.extend({
  serverId: idSchema.describe("where the services run now"),
  standbyServerId: idSchema,
  witnessServerId: idSchema.optional().describe("missing: the console's machine"),
});
export type PairChoice = z.infer<typeof pairChoiceSchema>;

const planSchema = z.strictObject({
  store: storeSchema,
  refusals: z.array(phraseSchema),
  warnings: z.array(phraseSchema),
  preparations: z
    .array(z.strictObject({ node: z.string(), changes: z.array(phraseSchema) }))
    .describe("of the standbys"),
  steps: z.array(phraseSchema),
  resources: z.array(resourceDefinitionSchema),
  startSeconds: z.number().describe("how long the last start of the services took; 0: unknown"),
  copySeconds: z.number().optional().describe("a rough estimate of the `lastCopySeconds` that it needs"),
});
export type Plan = z.infer<typeof planSchema>;

const ofCluster = { id: idSchema, clusterId: idSchema };
const lastCopySeconds = z
  .number()
  .int()
  .min(1)
  .max(MOST_LAST_COPY_SECONDS)
  .default(DEFAULT_LAST_COPY_SECONDS)
  .describe("the services are stopped only if a trial copy of their last changes took no longer");

const operations = [
  /** Prepares the standbys, moves the data of running services to a cluster disk, and hands them to the cluster. */
  operationEntry({
    request: z.strictObject({
      ...ofCluster,
      type: z.literal("service.protect"),
      ...choiceSchema.shape,
      store,
      lastCopySeconds,
    }),
    cancellation: "possible",
    commands: "commands.none-service-data",
  }),
  /** The same for a server in no cluster: first makes a cluster of it and a standby, with watchdog fencing. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      type: z.literal("service.protect-on-new-pair"),
      ...pairChoiceSchema.shape,
      store,
      lastCopySeconds,
    }),
    cancellation: "possible",
    commands: "commands.none-service-data",
  }),
  /** Gives the services of a group back to their own units on one node, with their newest data. */
  operationEntry({
    request: z.strictObject({
      ...ofCluster,
      type: z.literal("service.stop-protecting"),
      group: cibIdSchema,
      node: nodeNameSchema,
      lastCopySeconds,
    }),
    cancellation: "possible",
    commands: "commands.none-service-data",
  }),
  /** Deletes the data that a node has kept from before a service was protected. */
  operationEntry({
    request: z.strictObject({
      ...ofCluster,
      type: z.literal("service.release-original"),
      node: nodeNameSchema,
      protectionId: idSchema.describe("from `protectedServices` in the node's report"),
      reason: textSchema.max(500).default(""),
    }),
    cancellation: "all-or-nothing",
    commands: "commands.none-service-data",
  }),
] as const;

const ofService = z.strictObject({ service: protectedServiceSchema });

/** What systemd or the container's engine allows a unit. Null: no limit. */
const unitLimitsSchema = z.strictObject({
  unit: unitNameSchema,
  startSeconds: z.number().nullable(),
  stopSeconds: z.number().nullable(),
});
export type UnitLimits = z.infer<typeof unitLimitsSchema>;

const surveySchema = z.strictObject({
  /** False: the time ran out, and the other values are too low. */
  isComplete: z.boolean(),
  seconds: z.number(),
  /** With folders and links. */
  files: z.number(),
  bytes: z.number(),
  /** Of the files that changed in the last minute. */
  busyBytes: z.number(),
  /** The number of its file system. */
  device: z.number(),
  freeBytes: z.number(),
  outwardLinks: z.array(z.strictObject({ link: z.string(), target: z.string() })).max(MOST_LINKS),
});
export type Survey = z.infer<typeof surveySchema>;

const tasks = {
  /** Changes nothing. `isSource`: the services run here. */
  "service.inspect": {
    isParallel: true,
    input: z.strictObject({
      folders: foldersSchema,
      units: unitsSchema,
      cron: cronLinesSchema,
      disk: cibIdSchema.nullable(),
      isSource: z.boolean(),
    }),
    result: z.strictObject({
      refusals: z.array(phraseSchema),
      /** The files and timers with backups that will run only on the owner. */
      backups: z.array(z.string()),
      activeUnits: unitsSchema,
      startSeconds: z.number(),
      /** Null: the disk is not mounted here. */
      freeBytes: z.number().nullable(),
      /** Missing: the disk is not mounted here, or has no such limit. */
      freeFiles: z.number().optional(),
      limits: z.array(unitLimitsSchema).max(100).optional(),
    }),
  },
  /** Reads all names in a data folder. `covered`: where links may lead. Changes nothing. */
  "service.survey": {
    isParallel: true,
    input: z.strictObject({
      folder: serverPathSchema,
      covered: z.array(serverPathSchema.or(z.literal("/"))),
    }),
    result: surveySchema,
  },
  /** What a synchronised folder would not carry. Changes nothing. */
  "service.inspect-files": {
    isParallel: true,
    input: z.strictObject({ folder: serverPathSchema }),
    result: planSchema.pick({ refusals: true, warnings: true }),
  },
  /** Ties the units to a mode. Only a hand-over or a hand-back ends the modes `own` and `returning`. */
  "service.set-mode": {
    isJob: true,
    input: ofService.extend({ mode: modeSchema.exclude(["returning"]) }),
    result: none,
  },
  "service.read-mode": {
    isParallel: true,
    input: ofService,
    result: z.strictObject({
      mode: modeSchema.nullable(),
      isDiskCurrent: z.boolean().nullable().describe("null: the disk is not mounted here"),
    }),
  },
  /** Copies the data while the services run, until a copy of the last changes is short enough. */
  "service.copy": {
    isJob: true,
    input: ofService.extend({ to: z.enum(["cluster", "node"]), lastCopySeconds }),
    result: none,
  },
  /** Restarts the services on the cluster disk. */
  "service.hand-over": {
    isJob: true,
    input: ofService.extend({ cron: cronLinesSchema }),
    result: z.strictObject({ pauseMs: z.number().nullable() }),
  },
  /** Restarts the services on this node's own disk. */
  "service.hand-back": { isJob: true, input: ofService, result: none },
  /** Deletes a copy on the cluster disk that no service has used. */
  "service.discard-copy": { isJob: true, input: ofService, result: none },
  "service.release-original": { isJob: true, input: z.strictObject({ id: idSchema }), result: none },
} as const;

const serviceReportSchema = z.strictObject({
  id: idSchema,
  units: unitsSchema,
  mode: modeSchema.nullable().describe("null: it is no longer protected"),
  isOrigin: z.boolean().describe("it ran here before it was protected"),
  kept: z.array(z.string()).describe("folders with its original data"),
  backups: z.array(z.string()).optional().describe("files and timers with jobs that run only on its owner"),
});
export type ServiceReport = z.infer<typeof serviceReportSchema>;

export const protectionProtocol = {
  api: {
    /** What `service.protect` would do, and why it would be refused. Changes nothing. */
    planProtection: {
      method: "post",
      path: "/api/v1/clusters/{id}/protection-plans",
      audit: "run.read",
      params: z.strictObject({ id: idSchema }),
      query: none,
      body: choiceSchema,
      answer: planSchema,
    },
    /** The same for `service.protect-on-new-pair`. */
    planProtectedPair: {
      method: "post",
      path: "/api/v1/protection-plans",
      audit: "run.read",
      params: none,
      query: none,
      body: pairChoiceSchema,
      answer: planSchema,
    },
  },
  operations,
  tasks,
  packages: ["rsync", "psmisc"],
  report: { protectedServices: z.array(serviceReportSchema).optional() },
  attention: { "protection-unfinished": "node-down", "backup-not-running": "disk-full" },
  remedies: [z.strictObject({ do: z.literal("stop-protecting"), group: z.string() })],
} as const satisfies FeatureProtocol;
