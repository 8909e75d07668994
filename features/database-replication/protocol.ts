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
export const enginePackages = { postgresql: "postgresql", mariadb: "mariadb-server" } as const;
export const databasePackages = [enginePackages.postgresql, enginePackages.mariadb] as const;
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
  position: z
    .number()
    .nullable()
    .optional()
    .describe("PostgreSQL's LSN, or the sum of MariaDB's sequence numbers"),
  writtenAt: z.number().nullable().optional().describe("the last write to its log; null: unknown, or in use"),
  isPaused: z.boolean().optional().describe("maintenance has stopped its monitor"),
  waitsFor: z.array(z.string()).optional().describe("standbys that may take over, or may still believe so"),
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
export const databaseReport = {
  databases: z.array(copyReportSchema).max(2).optional(),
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

export const databaseState = { databases: z.array(replicatedDatabaseSchema).default([]) } as const;

export const databaseAttention = {
  "database-not-protected": "node-down",
  "database-log-large": "node-down",
} as const;
export const databaseRemedies = [
  z.strictObject({ do: z.literal("promote-database"), resource: z.string() }),
  z.strictObject({ do: z.literal("add-standby"), group: z.string() }),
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
    setAside: z
      .boolean()
      .optional()
      .describe("databases on the other nodes are set aside instead of refused"),
  }),
  /** Gives a node its copy. A database that it has is set aside. */
  z.strictObject({ ...ofDatabase, type: z.literal("database.add-standby"), node: nodeNameSchema }),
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
  "database.add-standby": "all-or-nothing",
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
  origin: z
    .strictObject({ id: z.string(), transactions: z.number() })
    .nullable()
    .optional()
    .describe("PostgreSQL's system identifier, which all copies share, and its next transaction id"),
});
export type Inspection = z.infer<typeof inspectionSchema>;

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
});
export type DatabaseSource = z.infer<typeof sourceSchema>;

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
      password: passwordSchema,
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
  /** Ends the replication here. `retire`: the data stays, read-only. `erase`: an empty database stays. */
  "database.remove": {
    input: z.strictObject({ ...onNode, action: z.enum(["retire", "erase"]) }),
    result: z.strictObject({}),
  },
} as const;
