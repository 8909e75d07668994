import { z } from "zod";
import {
  ipsecPackages,
  newDiskOperations,
  newDiskPackages,
  newDiskTasks,
} from "@/features/storage/replicated-disks/protocol-new-disk";
import {
  diskSpaceSchema,
  spaceApi,
  spaceOperations,
  spaceTasks,
} from "@/features/storage/replicated-disks/protocol-space";
import {
  copySetupSchema,
  roomSchema,
  upkeepOperations,
  upkeepTasks,
  volumeDetailsSchema,
} from "@/features/storage/replicated-disks/protocol-upkeep";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { cibIdSchema, idSchema, nodeNameSchema, textSchema } from "@/protocol/names";
import { newestFilesSchema } from "@/protocol/newest-files";
import { operationEntry } from "@/protocol/operation-entry";

/** UDP. */
export const IPSEC_PORT = 4500;
/** In DRBD's file of an encrypted disk. */
export const IPSEC_KEY_LINE = /^# Key for IPsec: (\w+)\n/m;

/** Whether a disk on this network is encrypted by default. */
export const needsEncryption = (network: { role: string } | undefined): boolean =>
  network?.role !== "private";

/** Its resource agent in the cluster. */
export const DRBD_AGENT = "ocf:linbit:drbd";

/** A word of DRBD: what it is shown as is decided where it is shown, so that a word of a later version is no error. */
const word = z.string().max(100);

/** One volume of a DRBD resource, as DRBD on one server tells it. */
export const drbdVolumeSchema = z.strictObject({
  resource: z.string().max(200),
  volume: z.number().int().min(0),
  role: word.describe("Primary: in use on this server"),
  disk: word.describe("UpToDate: this server's copy is complete"),
  suspended: word
    .optional()
    .describe("why all I/O waits: user, no-data, fencing, quorum; separated by commas"),
  isClient: z.literal(true).optional().describe("it has no disk on purpose"),
  isVersion9: z.literal(true).optional(),
  /** The other copies. If DRBD has given a connection up, version 8.4 omits the peer, and version 9 calls it StandAlone. */
  peers: z.array(
    z.strictObject({
      /** Only DRBD 9 reports these three. */
      hostname: z.string().max(255).optional(),
      nodeId: z.number().int().optional(),
      isClient: z.literal(true).optional(),
      connection: word,
      replication: word,
      disk: word,
      /** What that copy lacks, KiB; null: not told. */
      behindKib: z.number().int().min(0).nullable(),
    }),
  ),
  /**
   * Which data it has, and since which data it is without its peer: DRBD gives a new identifier to what is written from
   * then on. null: connected, or unknown.
   */
  generation: z.strictObject({ current: word, before: word }).nullable(),
  /** What was written here since no peer is connected, KiB. Missing: connected, or not known. */
  writtenAloneKib: z.number().int().min(0).optional(),
  details: volumeDetailsSchema.optional(),
  /** Missing: other tools set the disk up. */
  setup: copySetupSchema.optional(),
});
export type DrbdVolume = z.infer<typeof drbdVolumeSchema>;

/** What a server has of one replicated disk of its cluster, also while DRBD does not run. */
const drbdCopySchema = z.strictObject({
  resource: z.string().max(200),
  allowedOn: z
    .string()
    .nullable()
    .describe("the node that the constraint of DRBD's handler names; null: no constraint"),
  alsoAllowedOn: z.array(z.string()).optional().describe("with three copies, it can name more nodes"),
  /** Missing: the server has no file that the console made. */
  setup: copySetupSchema.optional(),
});
export type DrbdCopy = z.infer<typeof drbdCopySchema>;

/** In a server's report. null: DRBD does not run here; missing from an agent that does not look. */
const drbdReport = {
  drbd: z.array(drbdVolumeSchema).max(1000).nullable().optional(),
  diskSpaces: z.array(diskSpaceSchema).max(1000).optional(),
  drbdCopies: z.array(drbdCopySchema).max(1000).optional(),
} as const;

/**
 * `protected`: two servers have all data. `copying`: the second copy is being completed. `alone`: no other server is
 * connected. `apart`: and DRBD does not try to connect again. `both-changed`: two servers were written separately.
 * `old-only`: the server with the newest data does not answer, and DRBD does not use the old data of the other one.
 * `disk-failed`: a server uses the other's copy, as its own disk failed. `incomplete`: no copy has all data.
 * `differs`: a comparison found blocks that differ. `suspended`: DRBD holds back all I/O.
 */
export const protectionSchema = z.enum([
  ...[
    "protected",
    "copying",
    "alone",
    "apart",
    "both-changed",
    "old-only",
    "disk-failed",
    "incomplete",
    "differs",
    "suspended",
    "unknown",
  ],
] as const);
export type Protection = z.infer<typeof protectionSchema>;

/** In a cluster's state: a replicated disk of the cluster. */
export const replicatedDiskSchema = z.strictObject({
  /** Of its resource in the cluster. */
  name: z.string(),
  /** DRBD's name for it, with the volume where there are several: `r0`, `r0/1`. */
  drbd: z.string(),
  state: protectionSchema,
  /** The node whose copy is the newest: it is in use there, or complete. null: none, or not known. */
  node: z.string().nullable(),
  /** What the other copy lacks, KiB; null: not known. */
  behindKib: z.number().int().min(0).nullable(),
  /** The copies of the nodes that answer. */
  copies: z
    .array(
      z.strictObject({
        node: z.string(),
        inUse: z.boolean(),
        /** false: it is old or incomplete, and the cluster does not use it. */
        usable: z.boolean(),
        /** What was written to it alone since the copies separated, KiB; null: not known. */
        writtenAloneKib: z.number().int().min(0).nullable(),
        /** The disk below it has failed. */
        failed: z.literal(true).optional(),
        setup: copySetupSchema.optional(),
      }),
    )
    .default([]),
  /** According to the node with the newest copy. */
  details: volumeDetailsSchema.optional(),
  /** When the console saw it lose its protection. Missing: protected, or unknown. */
  unprotectedSince: z.number().optional(),
  /** The most that a failover of an asynchronous disk loses. Missing: synchronous, or unknown. */
  mayLoseBytes: z.number().optional(),
  /** Nodes whose disk has failed or is missing, or that can take the place of an evicted node. Missing: none. */
  needDisk: z.array(z.string()).optional(),
  /** In the state `apart`, the nodes on which DRBD does not try to connect. */
  apartOn: z.array(z.string()).optional(),
  /** DRBD's reasons for the state `suspended`. */
  suspendedBy: z.array(z.string()).optional(),
  /** When the console saw the writes stop. */
  suspendedSince: z.number().optional(),
  /** Further nodes that lack the newest data, while two have it. */
  lacking: z.array(z.string()).optional(),
  /** Missing: DRBD 8.4, or unknown. */
  version9: z.strictObject({ nodes: z.number().int() }).optional(),
});
export type ReplicatedDisk = z.infer<typeof replicatedDiskSchema>;

/**
 * DRBD's fencing handler adds a constraint with such an id when a node loses the connection, so that its old data is not
 * used, and removes it when the data is complete again.
 */
export const DRBD_CONSTRAINT = "drbd-fence-by-handler-";

/** States in which an administrator must choose the copy to keep. */
export const undecidedStates: readonly Protection[] = ["both-changed", "old-only"];

/** Kind of an attention item, and the kind that it is listed after. */
export const replicatedDiskAttention = {
  "disk-not-protected": "node-down",
  "disk-file": "fence-device-untested",
  "disk-settings": "fence-device-untested",
  "timeout-too-short": "fence-device-untested",
} as const;
export const replicatedDiskRemedies = [
  /** Chooses the copy to keep of a disk that was changed on two nodes. */
  z.strictObject({ do: z.literal("choose-data"), resource: z.string() }),
  z.strictObject({ do: z.literal("repair-copies"), resource: z.string() }),
  z.strictObject({ do: z.literal("replication-settings"), resource: z.string() }),
  z.strictObject({ do: z.literal("grow-disk"), resource: z.string() }),
  z.strictObject({ do: z.literal("replace-disk"), resource: z.string() }),
] as const;

const replicatedDiskOperations = [
  /** Keeps the data of this node, and overwrites the other copies with it as soon as they are connected. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      clusterId: idSchema,
      type: z.literal("replicated-disk.keep-data"),
      resource: cibIdSchema.describe("the disk's resource in the cluster"),
      node: nodeNameSchema,
      snapshot: z
        .boolean()
        .default(false)
        .describe("first takes an LVM snapshot of each copy that is overwritten"),
      reason: textSchema.max(500).default(""),
    }),
    cancellation: "short",
    commands: "commands.none-drbd-steps",
  }),
] as const;

/** DRBD's name of a replicated disk. It is an argument of its programs, so it must not look like an option. */
export const drbdNameSchema = z.string().regex(/^\w[\w.+-]{0,199}$/);

/** What is on one copy. null: it cannot be read. */
const copyContentSchema = z.strictObject({
  mountedAt: z.number().nullable(),
  ...newestFilesSchema.shape,
  canSnapshot: z.boolean(),
});
export type CopyContent = z.infer<typeof copyContentSchema>;

const replicatedDiskApi = {
  /** How far the devices below a replicated disk can grow. */
  readDiskRoom: {
    audit: "run.read",
    method: "get",
    path: "/api/v1/clusters/{id}/resources/{name}/room",
    params: z.strictObject({ id: idSchema, name: cibIdSchema }),
    query: z.strictObject({}),
    body: z.strictObject({}),
    answer: z.array(z.strictObject({ node: z.string(), room: roomSchema })),
  },
  /** What each node wrote last to its copy of a disk that needs a decision. Changes nothing. */
  readCopies: {
    audit: "run.read",
    method: "get",
    path: "/api/v1/clusters/{id}/resources/{name}/copies",
    params: z.strictObject({ id: idSchema, name: cibIdSchema }),
    query: z.strictObject({}),
    body: z.strictObject({}),
    answer: z.array(z.strictObject({ node: z.string(), content: copyContentSchema.nullable() })),
  },
} as const;

const replicatedDiskTasks = {
  /** Makes this server's copy the valid one, and connects to the others. */
  "drbd.keep-data": { input: z.strictObject({ drbd: drbdNameSchema }), result: z.strictObject({}) },
  /** Gives this server's copy up and gets the data of the peer. Refused while the copy is in use here. */
  "drbd.discard-data": {
    input: z.strictObject({ drbd: drbdNameSchema, seconds: z.number().int().min(1).max(300) }),
    result: z.strictObject({}),
  },
  /** Sets the constraint of DRBD's handler, so that Pacemaker uses the disk on no other node. */
  "drbd.allow-only": {
    input: z.strictObject({
      drbd: drbdNameSchema,
      node: z.string().min(1).max(255),
      outranks: z.boolean().describe("this CIB must win against that of a node that is off"),
    }),
    result: z.strictObject({
      before: z.string().nullable(),
      endsWithResync: z.boolean().describe("a handler of DRBD removes the constraint"),
    }),
  },
  /** Removes that constraint. */
  "drbd.allow-all": { input: z.strictObject({ drbd: drbdNameSchema }), result: z.strictObject({}) },
  /** Waits until Pacemaker has demoted the disk on all nodes. */
  "drbd.wait-unused": {
    isParallel: true,
    input: z.strictObject({ drbd: drbdNameSchema, seconds: z.number().int().min(1).max(600) }),
    result: z.strictObject({}),
  },
  "drbd.read-copy": { input: z.strictObject({ drbd: drbdNameSchema }), result: copyContentSchema },
  /** Takes an LVM snapshot of the volume below this server's copy. */
  "drbd.snapshot-copy": { input: z.strictObject({ drbd: drbdNameSchema }), result: z.strictObject({}) },
} as const;

export const replicatedDiskProtocol = {
  api: { ...replicatedDiskApi, ...spaceApi },
  operations: [...replicatedDiskOperations, ...newDiskOperations, ...upkeepOperations, ...spaceOperations],
  tasks: { ...replicatedDiskTasks, ...newDiskTasks, ...upkeepTasks, ...spaceTasks },
  packages: [...newDiskPackages, ...ipsecPackages],
  report: drbdReport,
  state: { replicatedDisks: z.array(replicatedDiskSchema).default([]) },
  attention: replicatedDiskAttention,
  remedies: replicatedDiskRemedies,
  temporaryConstraints: DRBD_CONSTRAINT,
} as const satisfies FeatureProtocol;
