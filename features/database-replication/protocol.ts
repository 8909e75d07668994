import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { jobProgressSchema } from "@/protocol/job";
import {
  cibIdSchema,
  idSchema,
  ipAddressSchema,
  nodeNameSchema,
  objectNameSchema,
  subnetSchema,
  textSchema,
} from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { phraseSchema } from "@/protocol/problem";
import { parameterWord, sh } from "@/protocol/shell-line";

/** On each node. `ENGINE.json` has the folder `data`, and for MariaDB `pidFile`. */
export const RECORDS_FOLDER = "/var/lib/understudy-databases";
export const DATABASE_AGENT = "ocf:understudy:database";
/** Asynchronous commits wait once a standby is 5 s behind. The rest is time for the monitor to notice. */
export const ASYNCHRONOUS_LOSS_SECONDS = 15;

export const engineSchema = z.enum(["postgresql", "mariadb"]);
export type Engine = z.infer<typeof engineSchema>;
export const engineNames = { postgresql: "PostgreSQL", mariadb: "MariaDB" } as const;
export const enginePackages = { postgresql: "postgresql", mariadb: "mariadb-server" } as const;
export const oldestVersions = { postgresql: "15", mariadb: "10.11" } as const;
export const BACKUP_PACKAGE = "mariadb-backup";
export const databasePackages = [enginePackages.postgresql, enginePackages.mariadb, BACKUP_PACKAGE] as const;
/** nftables closes a database at the addresses that it does not need. */
export const toolsFor = (engine: Engine) =>
  engine === "mariadb" ? ([BACKUP_PACKAGE, "nftables"] as const) : (["nftables"] as const);
export const modeSchema = z.enum(["synchronous", "asynchronous"]);
export type Mode = z.infer<typeof modeSchema>;

/** The resource agent cuts at 300 characters, and some count twice here. */
const shortText = z.string().max(600);
const instanceNameSchema = z
  .string()
  .max(100)
  .regex(/^[0-9]{1,3}(\.[0-9])?\/[A-Za-z0-9_][A-Za-z0-9_.-]*$/)
  .describe("a PostgreSQL instance, such as 15/main");
export const instanceSchema = z.strictObject({
  name: instanceNameSchema,
  port: z.number(),
  folder: shortText,
});
export type Instance = z.infer<typeof instanceSchema>;

/** Something on a node that contradicts the promise of the replication. Each kind has a sentence in words.en.ts. */
const hazardSchema = z.strictObject({
  kind: z.enum([
    "setting",
    "running",
    "managed",
    "override",
    "old-sessions",
    "old-agent",
    "include",
    "moved",
    "invalid",
    "differs",
    "file-differs",
    "no-locale",
    "no-collation",
    "no-extension",
    "no-library",
    "no-folder",
    "no-connection",
    "not-listening",
    "replay-paused",
    "backlog",
    "gaps",
    "other-standby",
    "tables",
    "went-back",
    "other-database",
    "unchecked",
    "unsurveyed",
    "starts-at-boot",
    "unencrypted",
    "tls-pending",
    "exposed",
    "backup-tool",
    "events",
    "slots",
    "unlogged",
    "not-reloaded",
    "archive",
    "idle-slots",
    "wal-link",
    "writers",
  ]),
  effect: z
    .enum(["blocks", "weakens", "notice"])
    .describe("blocks: no takeover; weakens: a takeover without the promise; notice: the promise holds"),
  name: shortText,
  value: shortText,
  wanted: shortText,
  file: shortText,
});
export type Hazard = z.infer<typeof hazardSchema>;

/** What the data needs from a server. */
const needsSchema = z
  .array(z.tuple([z.enum(["locale", "collation", "extension", "library", "folder"]), shortText]))
  .max(300);

/** As the primary sees a standby. null: it does not follow. */
const lag = {
  lagSeconds: z.number().nullable().describe("of what it has applied"),
  lagBytes: z.number().nullable(),
  logBytes: z.number().nullable().describe("WAL that its slot holds on the primary, or all binary logs"),
};

/** What the resource agent saw at its last monitor. */
export const copyReportSchema = z.strictObject({
  engine: engineSchema,
  at: z.number(),
  role: z.enum(["primary", "standby", "rejoining"]),
  isEligible: z.boolean().describe("the cluster may promote it"),
  isSynchronous: z.boolean(),
  timeline: z.string().nullable().describe("PostgreSQL's timeline, or MariaDB's GTID position"),
  conflicts: z.number(),
  standbys: z.array(z.strictObject({ node: z.string(), isGranted: z.boolean(), ...lag })),
  currentAt: z.number().nullable().describe("when it was last known to be up to date"),
  freeBytes: z.number(),
  rejoin: z.strictObject({ how: z.enum(["followed", "rewound", "copied"]), at: z.number() }).nullable(),
  keptIn: z.string().nullable().describe("the folder with the data from before the last copy"),
  keptLogIn: z
    .string()
    .nullable()
    .optional()
    .describe("the folder with the WAL that the last rewind discarded"),
  error: z.string().nullable(),
  position: z
    .number()
    .nullable()
    .optional()
    .describe("PostgreSQL's LSN, or the sum of MariaDB's sequence numbers"),
  writtenAt: z.number().nullable().optional().describe("the last write to its log; null: unknown, or in use"),
  isPaused: z.boolean().optional().describe("maintenance has stopped its monitor"),
  waitsFor: z.array(z.string()).optional().describe("standbys that may take over, or may still believe so"),
  hazards: z.array(hazardSchema).max(30).optional(),
  server: z.strictObject({ version: z.string(), port: z.number(), folder: z.string() }).optional(),
  copy: jobProgressSchema.nullable().optional().describe("of a running copy"),
  copyReason: z.string().nullable().optional().describe("why the last rejoin could not keep the data"),
  failures: z.number().optional().describe("of the rejoin, in a row"),
});
export type CopyReport = z.infer<typeof copyReportSchema>;

/** What a node keeps on disk about its copy. */
const copyRecordSchema = z.strictObject({
  engine: engineSchema,
  members: z.array(z.string()).describe("the nodes that have a copy"),
  generation: z
    .number()
    .nullable()
    .describe("of the last promotion that it knows; null: it awaits its first copy"),
  wasPrimary: z.boolean().describe("in that generation"),
  isIncomplete: z.boolean(),
  currentAt: z.number().nullable().describe("when it was last known to be an up-to-date standby"),
  writtenAt: z.number().nullable(),
  successors: z.array(z.string()).nullable().describe("standbys that could take over from it; null: unknown"),
});
export type CopyRecord = z.infer<typeof copyRecordSchema>;
const databaseReport = {
  databases: z.array(copyReportSchema).max(2).optional(),
  databaseInstances: z.array(instanceSchema).max(100).optional(),
  databaseRecords: z.array(copyRecordSchema).max(2).optional(),
} as const;

const replicatedDatabaseSchema = z.strictObject({
  name: z.string().describe("of its resource"),
  groups: z.array(z.string()).describe("its clone, then the groups that run with the primary"),
  engine: engineSchema,
  mode: modeSchema,
  state: z.enum(["protected", "alone", "no-primary", "offline", "unknown"]),
  primary: z.string().nullable(),
  lossSeconds: z
    .number()
    .nullable()
    .describe("the most that a failover loses; null: none is known to be possible"),
  copies: z.array(
    z.strictObject({
      node: z.string(),
      canTakeOver: z.boolean(),
      ...lag,
      report: copyReportSchema.nullable(),
      record: copyRecordSchema
        .nullable()
        .optional()
        .describe("of a silent node, the last known one; null: it has no copy; missing: unknown"),
    }),
  ),
});
export type ReplicatedDatabase = z.infer<typeof replicatedDatabaseSchema>;
export type DatabaseCopy = ReplicatedDatabase["copies"][number];

/** MariaDB waits for only one standby, so it has at most two copies. */
export const hasRoomForCopy = ({ engine, copies }: ReplicatedDatabase): boolean =>
  engine !== "mariadb" || copies.filter(({ record }) => record !== null).length < 2;

const databaseAttention = {
  "database-not-protected": "node-down",
  "database-hazard": "node-down",
  "database-log-large": "node-down",
} as const;
const databaseRemedies = [
  z.strictObject({ do: z.literal("promote-database"), resource: z.string() }),
  z.strictObject({ do: z.literal("add-standby"), group: z.string() }),
  z.strictObject({ do: z.literal("repair-database"), resource: z.string() }),
  z.strictObject({ do: z.literal("copy-database"), resource: z.string() }),
  z.strictObject({ do: z.literal("release-database-log"), group: z.string() }),
] as const;

const request = { id: idSchema, clusterId: idSchema };
const ofDatabase = { ...request, resource: cibIdSchema };

const askDatabase = (resource: string, action: string, place: string): string =>
  `echo {} | OCF_RESKEY_engine=${parameterWord(resource, "engine")} /usr/lib/ocf/resource.d/understudy/database ${action} # on ${place}`;

const databaseOperations = [
  /** Copies the database of one node to all others, and makes a group with its address. */
  operationEntry({
    request: z.strictObject({
      ...request,
      type: z.literal("database.create"),
      name: objectNameSchema,
      engine: engineSchema,
      mode: modeSchema.default("synchronous"),
      source: nodeNameSchema.describe("the node whose database is kept"),
      network: objectNameSchema.describe("the network for replication"),
      address: ipAddressSchema,
      readAddress: ipAddressSchema.nullable().default(null),
      setAside: z
        .boolean()
        .optional()
        .describe("databases on the other nodes are set aside instead of refused"),
      instance: instanceNameSchema.optional().describe("needed if the source has several, such as 15/main"),
      install: z
        .boolean()
        .optional()
        .describe("nodes without the engine or without a database get the package and an empty database"),
      admitClients: z
        .boolean()
        .optional()
        .describe("true: PostgreSQL gets a rule that admits the subnet of the address"),
    }),
    cancellation: "possible",
    commands: "change",
  }),
  /** Gives a node its copy. A database that it has is set aside. */
  operationEntry({
    request: z.strictObject({ ...ofDatabase, type: z.literal("database.add-standby"), node: nodeNameSchema }),
    cancellation: "possible",
    commands: "commands.none-standby",
  }),
  /** Ends the replication. Each node keeps its data. */
  operationEntry({
    request: z.strictObject({ ...ofDatabase, type: z.literal("database.delete") }),
    cancellation: "all-or-nothing",
    commands: "change",
  }),
  /** Promotes a node that may lack committed transactions. */
  operationEntry({
    request: z.strictObject({
      ...ofDatabase,
      type: z.literal("database.promote"),
      node: nodeNameSchema,
      acceptLoss: z.literal(true),
      reason: textSchema.max(500).default(""),
    }),
    cancellation: "short",
    commands: ({ resource, node }) => askDatabase(resource, "force", sh`${node}`),
  }),
  /** Starts a new copy of the primary on a standby. */
  operationEntry({
    request: z.strictObject({ ...ofDatabase, type: z.literal("database.copy"), node: nodeNameSchema }),
    cancellation: "short",
    commands: ({ resource, node }) => askDatabase(resource, "copy", sh`${node}`),
  }),
  /** Removes the hazards that need no decision. The primary is not restarted. */
  operationEntry({
    request: z.strictObject({ ...ofDatabase, type: z.literal("database.repair") }),
    cancellation: "short",
    commands: ({ resource }) => askDatabase(resource, "repair", "each node"),
  }),
  /** Lets the primary delete the log that it keeps for absent standbys. */
  operationEntry({
    request: z.strictObject({ ...ofDatabase, type: z.literal("database.release-log") }),
    cancellation: "short",
    commands: ({ resource }) => askDatabase(resource, "release-log", "the primary"),
  }),
] as const;

/** What must be equal on all nodes. Debian and Ubuntu report none. */
const platformSchema = z.strictObject({
  layout: z.enum(["el", "suse", "pgdg"]).describe("whose packages; pgdg: the RPMs of postgresql.org"),
  collation: z
    .string()
    .regex(/^glibc [0-9.]{1,20}$/)
    .nullable()
    .describe("the library that sorts text; null: the engine's own"),
});

export const inspectionSchema = z.strictObject({
  version: z.string(),
  contents: z.array(z.string()).describe("some of the users' databases or tables"),
  bytes: z.number(),
  freeBytes: z.number(),
  settings: z.record(z.string(), z.string()).describe("digests of settings that must be equal on all nodes"),
  origin: z
    .strictObject({ id: z.string(), transactions: z.number() })
    .nullable()
    .optional()
    .describe("PostgreSQL's system identifier, which all copies share, and its next transaction id"),
  instance: instanceNameSchema.optional(),
  port: z.number().optional(),
  folder: z.string().optional(),
  hazards: z.array(hazardSchema).optional(),
  needs: needsSchema.optional(),
  platform: platformSchema.optional(),
});
export type Inspection = z.infer<typeof inspectionSchema>;

export const previewSchema = inspectionSchema
  .pick({ version: true, contents: true, origin: true, folder: true, platform: true })
  .extend({ lacks: z.enum(["package", "data"]) })
  .partial();
export type Preview = z.infer<typeof previewSchema>;
export const PREVIEW_SECONDS = 20;

/** PEM; empty: none that can be verified. */
const certificateSchema = z
  .string()
  .max(8000)
  .regex(/^$|-----BEGIN CERTIFICATE-----/)
  .optional();
const passwordSchema = z.string().regex(/^[0-9a-f]{32}$/);

/** What a new standby needs to know of the primary. */
export const sourceSchema = z.strictObject({
  version: z.string(),
  port: z.number().int(),
  clients: subnetSchema,
  members: z
    .record(nodeNameSchema, z.tuple([ipAddressSchema, z.number().int()]))
    .describe("address and number"),
  password: passwordSchema,
  bytes: z.number(),
  shared: z
    .record(z.string().regex(/^[a-z][a-z_.]*$/), z.string())
    .describe("settings that must be equal on all nodes"),
  instance: instanceNameSchema.optional(),
  needs: needsSchema.optional(),
  platform: platformSchema.optional(),
  requiresTls: z.boolean().optional(),
  offersTls: z.boolean().optional(),
  admitsClients: z.boolean().optional(),
});
export type DatabaseSource = z.infer<typeof sourceSchema>;

const onNode = { engine: engineSchema, node: nodeNameSchema };

export const databaseTasks = {
  /** Checks that this node's database can be replicated. Starts it for a moment if it is stopped. */
  "database.inspect": {
    input: z.strictObject({
      ...onNode,
      instance: instanceNameSchema.optional(),
      needs: needsSchema.optional().describe("of the source; missing: this is the source"),
    }),
    result: inspectionSchema,
  },
  /** The checks of the inspection that are quick and change nothing. */
  "database.preview": {
    isParallel: true,
    input: z.strictObject({
      ...onNode,
      source: nodeNameSchema,
      instance: instanceNameSchema.optional(),
      isAdded: z.boolean().optional().describe("to an existing database"),
    }),
    result: previewSchema,
  },
  /** Before an installation: lets the package sources offer this version, or else one that is new enough. */
  "database.choose-version": {
    input: z.strictObject({
      ...onNode,
      version: z
        .string()
        .regex(/^[0-9]{1,3}(\.[0-9]{1,3})?$/)
        .optional(),
    }),
    result: z.strictObject({}),
  },
  /** After an installation: disables the start at boot, and creates a database if the data folder is empty. */
  "database.initialise": {
    input: z.strictObject({ ...onNode, instance: instanceNameSchema.optional() }),
    result: z.strictObject({}),
  },
  /** Configures replication. The source keeps running; the others try their login. */
  "database.prepare": {
    input: z.strictObject({
      ...onNode,
      source: nodeNameSchema,
      nodes: z.record(nodeNameSchema, ipAddressSchema),
      clients: subnetSchema,
      password: passwordSchema,
      instance: instanceNameSchema.optional(),
      admitsClients: z.boolean(),
      certificate: certificateSchema.describe("of the source"),
    }),
    result: z.strictObject({ certificate: certificateSchema }),
  },
  "database.request": {
    input: z.strictObject({
      ...onNode,
      action: z.enum(["hand-over", "undo", "release", "force", "copy", "release-log"]),
    }),
    result: z.strictObject({}),
  },
  "database.describe": { input: z.strictObject(onNode), result: sourceSchema },
  /** Makes this node a member without data. Its resource agent then takes the copy. */
  "database.enrol": {
    input: z.strictObject({
      ...onNode,
      network: objectNameSchema,
      address: ipAddressSchema,
      source: sourceSchema,
    }),
    result: z.strictObject({}),
  },
  /** Ends when this node has its first copy. */
  "database.await-copy": {
    isJob: true,
    isParallel: true,
    input: z.strictObject(onNode),
    result: z.strictObject({}),
  },
  /** `shared`: settings that a standby takes from the primary. */
  "database.repair": {
    input: z.strictObject({ ...onNode, shared: sourceSchema.shape.shared.optional() }),
    result: z.strictObject({}),
  },
  /** Connects to the database's port at this address, as a client does. */
  "database.connect": {
    isParallel: true,
    input: z.strictObject({ ...onNode, address: ipAddressSchema }),
    result: z.strictObject({ port: z.number(), answers: z.boolean() }),
  },
  /**
   * Ends the replication here. `retire`: the data stays, read-only. `erase`: an empty database stays. `withdraw`: only
   * during the first copy; the former database returns.
   */
  "database.remove": {
    input: z.strictObject({ ...onNode, action: z.enum(["retire", "erase", "withdraw"]) }),
    result: z.strictObject({}),
  },
} as const;

export const databaseApi = {
  /** Checks the nodes for a new database, and changes nothing. The set-up checks more. */
  checkDatabase: {
    audit: "run.database-check",
    method: "post",
    path: "/api/v1/clusters/{id}/database-check",
    params: z.strictObject({ id: idSchema }),
    query: z.strictObject({}),
    body: z.strictObject({
      engine: engineSchema,
      source: nodeNameSchema,
      instance: instanceNameSchema.optional(),
      setAside: z.boolean().optional(),
      install: z.boolean().optional(),
    }),
    answer: z.strictObject({
      faults: z.array(phraseSchema).describe("why the set-up would be refused"),
      unchecked: z.array(z.string()).describe("nodes that did not tell, or whose server is stopped"),
      lacking: z.array(z.string()).describe("nodes without the engine or without a database"),
    }),
  },
} as const;

export const databaseProtocol = {
  api: databaseApi,
  operations: databaseOperations,
  tasks: databaseTasks,
  packages: databasePackages,
  report: databaseReport,
  state: { databases: z.array(replicatedDatabaseSchema).default([]) },
  attention: databaseAttention,
  remedies: databaseRemedies,
} as const satisfies FeatureProtocol;
