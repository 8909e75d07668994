import { z } from "zod";
import {
  cibIdSchema,
  idSchema,
  ipAddressSchema,
  nodeNameSchema,
  objectNameSchema,
  subnetSchema,
  textSchema,
} from "@/protocol/names";

export const DATABASE_AGENT = "ocf:understudy:database";
/** Asynchronous commits wait once a standby is 5 s behind. The rest is time for the monitor to notice. */
export const ASYNCHRONOUS_LOSS_SECONDS = 15;

export const engineSchema = z.enum(["postgresql", "mariadb"]);
export type Engine = z.infer<typeof engineSchema>;
export const engineNames = { postgresql: "PostgreSQL", mariadb: "MariaDB" } as const;
export const modeSchema = z.enum(["synchronous", "asynchronous"]);
export type Mode = z.infer<typeof modeSchema>;

/** As the primary sees a standby. null: it does not follow. */
const lag = {
  lagSeconds: z.number().nullable(),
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
  error: z.string().nullable(),
});
export type CopyReport = z.infer<typeof copyReportSchema>;
export const databaseReport = { databases: z.array(copyReportSchema).max(2).optional() } as const;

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
    }),
  ),
});
export type ReplicatedDatabase = z.infer<typeof replicatedDatabaseSchema>;
export const databaseState = { databases: z.array(replicatedDatabaseSchema).default([]) } as const;

export const databaseAttention = {
  "database-not-protected": "node-down",
  "database-log-large": "node-down",
} as const;
export const databaseRemedies = [
  z.strictObject({ do: z.literal("promote-database"), resource: z.string() }),
  z.strictObject({ do: z.literal("copy-database"), resource: z.string() }),
  z.strictObject({ do: z.literal("release-database-log"), group: z.string() }),
] as const;

const request = { id: idSchema, clusterId: idSchema };
const ofDatabase = { ...request, resource: cibIdSchema };

export const databaseOperations = [
  /** Copies the database of one node to all others, and makes a group with its address. */
  z.strictObject({
    ...request,
    type: z.literal("database.create"),
    name: objectNameSchema,
    engine: engineSchema,
    mode: modeSchema.default("synchronous"),
    source: nodeNameSchema.describe("the node whose database is kept"),
    network: objectNameSchema.describe("the network for replication"),
    address: ipAddressSchema,
    readAddress: ipAddressSchema.nullable().default(null),
  }),
  /** Ends the replication. Each node keeps its data. */
  z.strictObject({ ...ofDatabase, type: z.literal("database.delete") }),
  /** Promotes a node that may lack committed transactions. */
  z.strictObject({
    ...ofDatabase,
    type: z.literal("database.promote"),
    node: nodeNameSchema,
    acceptLoss: z.literal(true),
    reason: textSchema.max(500).default(""),
  }),
  /** Starts a new copy of the primary on a standby. */
  z.strictObject({ ...ofDatabase, type: z.literal("database.copy"), node: nodeNameSchema }),
  /** Lets the primary delete the log that it keeps for absent standbys. */
  z.strictObject({ ...ofDatabase, type: z.literal("database.release-log") }),
] as const;
export const databaseCancellations = {
  "database.create": "all-or-nothing",
  "database.delete": "all-or-nothing",
  "database.promote": "short",
  "database.copy": "short",
  "database.release-log": "short",
} as const;

export const inspectionSchema = z.strictObject({
  version: z.string(),
  contents: z.array(z.string()).describe("some of the users' databases or tables"),
  bytes: z.number(),
  freeBytes: z.number(),
  settings: z.record(z.string(), z.string()).describe("digests of settings that must be equal on all nodes"),
});
export type Inspection = z.infer<typeof inspectionSchema>;

const onNode = { engine: engineSchema, node: nodeNameSchema };

export const databaseTasks = {
  /** Checks that this node's database can be replicated. Starts it for a moment if it is stopped. */
  "database.inspect": { input: z.strictObject(onNode), result: inspectionSchema },
  /** Configures replication. The source keeps running; the others copy it. */
  "database.prepare": {
    input: z.strictObject({
      ...onNode,
      source: nodeNameSchema,
      nodes: z.record(nodeNameSchema, ipAddressSchema),
      clients: subnetSchema,
      password: z.string().regex(/^[0-9a-f]{32}$/),
    }),
    result: z.strictObject({}),
  },
  "database.request": {
    input: z.strictObject({
      ...onNode,
      action: z.enum(["hand-over", "undo", "release", "force", "copy", "release-log"]),
    }),
    result: z.strictObject({}),
  },
} as const;
