import { z } from "zod";
import { COPIES, copySchema, peerSecretSchema } from "@/features/storage/replicated-disks/protocol-new-disk";
import { spacePlaceSchema } from "@/features/storage/replicated-disks/protocol-space";
import { devicePathSchema } from "@/protocol/disk-paths";
import { cibIdSchema, idSchema, nodeNameSchema, objectNameSchema, textSchema } from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { parameterWord } from "@/protocol/shell-line";

/** DRBD's own limit. */
export const COPY_LIMIT_MAX_MIB = 4096;
export const COMPARE_EVERY_MAX_DAYS = 365;

const diskSettingsSchema = z.strictObject({
  mode: z.enum(["synchronous", "asynchronous"]).describe("asynchronous: a failover may lose the last writes"),
  copyLimitMib: z
    .number()
    .int()
    .min(1)
    .max(COPY_LIMIT_MAX_MIB)
    .describe("per second, for resyncs and comparisons"),
  compareEveryDays: z.number().int().min(1).max(COMPARE_EVERY_MAX_DAYS).nullable().describe("null: never"),
  fastResync: z
    .boolean()
    .optional()
    .describe("lets a resync exceed 40 MiB/s; missing: unchanged in a request, otherwise off"),
});
export type DiskSettings = z.infer<typeof diskSettingsSchema>;

const bytes = z.number().min(0);

/** A node's part of a disk that the console created. */
export const copySetupSchema = z.strictObject({
  device: z.string().max(500),
  deviceBytes: bytes.nullable().describe("null: the device is missing"),
  settings: diskSettingsSchema,
  secretId: z.string().max(20).nullable().optional().describe("tells secrets apart; null: it has none"),
  address: z.string().max(60).optional().describe("over which it is replicated"),
  isEncrypted: z.boolean().optional(),
});
export type CopySetup = z.infer<typeof copySetupSchema>;

export const comparisonSchema = z.strictObject({ at: z.number(), differentKib: z.number().min(0) });
export type Comparison = z.infer<typeof comparisonSchema>;

/** What a node knows of a volume besides its state. */
export const volumeDetailsSchema = z.strictObject({
  bytes: bytes.nullable(),
  /** Of a resync or a comparison. */
  progress: z
    .strictObject({
      percent: z.number(),
      secondsLeft: z.number().nullable(),
      isResync: z.literal(true).optional(),
    })
    .nullable(),
  lastComparison: comparisonSchema.nullable(),
  /** null: writes wait for the other node. */
  asynchronous: z
    .strictObject({
      /** Acknowledged here, but not yet by the other node. null: unknown. */
      inFlight: z.strictObject({ bytes, seconds: z.number().min(0) }).nullable(),
      /** The most that this node's TCP buffers hold. null: unknown. */
      buffers: z.strictObject({ send: bytes, receive: bytes }).nullable(),
    })
    .nullable(),
});
export type VolumeDetails = z.infer<typeof volumeDetailsSchema>;

const volumeName = z.string().regex(/^[\w+.][\w+.-]{0,127}$/);

/** How far the device below a copy can grow. */
export const roomSchema = z.strictObject({
  deviceBytes: bytes,
  largestBytes: bytes.describe("its present size unless it is a file, or a linear or thin LVM volume"),
  /** LVM does not enlarge an active volume that has classic snapshots. */
  snapshots: z.array(z.strictObject({ name: z.string(), isOpen: z.boolean() })),
});
export type Room = z.infer<typeof roomSchema>;

const ofDisk = {
  id: idSchema,
  clusterId: idSchema,
  resource: cibIdSchema.describe("the disk's resource in the cluster"),
};

export const upkeepOperations = [
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("replicated-disk.configure"),
      settings: diskSettingsSchema,
      newSecret: z
        .boolean()
        .optional()
        .describe("gives both nodes a new secret, with which they authenticate each other"),
      encrypt: z.boolean().optional().describe("by IPsec; missing: unchanged"),
    }),
    cancellation: "short",
    commands: "commands.none-drbd-settings",
  }),
  /** Starts to compare both copies block by block. The cluster's state has the progress and the result. */
  operationEntry({
    request: z.strictObject({ ...ofDisk, type: z.literal("replicated-disk.compare") }),
    cancellation: "short",
    commands: ({ resource }) => `drbdadm verify ${parameterWord(resource, "drbd_resource")}`,
  }),
  /** Overwrites the blocks that a comparison found different. */
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("replicated-disk.repair"),
      node: nodeNameSchema.describe("whose data is kept; it must be using the disk"),
      reason: textSchema.max(500).default(""),
    }),
    cancellation: "short",
    commands: "commands.none-drbd-steps",
  }),
  /** Grows the disk and its file system to the size of the smaller of the nodes' disks. */
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("replicated-disk.grow"),
      sizeMib: z
        .number()
        .int()
        .min(1)
        .max(1024 ** 3)
        .optional()
        .describe("first enlarges smaller LVM volumes and files to this size"),
      deleteSnapshots: z
        .array(z.strictObject({ node: nodeNameSchema, name: volumeName }))
        .max(1000)
        .optional()
        .describe("classic LVM snapshots that may be deleted, because they keep a volume from growing"),
    }),
    cancellation: "all-or-nothing",
    commands: "commands.none-drbd-steps",
  }),
  /** Gives a node an empty disk in place of a failed or missing one, and starts to copy all data to it. */
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("replicated-disk.replace"),
      node: nodeNameSchema,
      // Released clients expect a text here.
      device: devicePathSchema.or(z.literal("")).describe("empty with a place"),
      place: spacePlaceSchema.optional().describe("makes a volume or a file there"),
    }),
    cancellation: "all-or-nothing",
    commands: "commands.none-drbd-steps",
  }),
] as const;

const named = { drbd: objectNameSchema };
const nothing = z.strictObject({});

const copies = z.array(copySchema).length(COPIES);
export const layoutSchema = z.strictObject({
  minor: z.number().int().min(0).max(255),
  port: z.number().int().min(1).max(65_535),
  copies,
});
export type Layout = z.infer<typeof layoutSchema>;

export const upkeepTasks = {
  /** This server's copy as it is now: reports can be seconds old. Refused for a disk that other tools set up. */
  "drbd.inspect": {
    input: z.strictObject(named),
    result: z.strictObject({
      ...copySetupSchema.shape,
      bytes: bytes.nullable(),
      isUp: z.boolean(),
      inUse: z.boolean(),
      usable: z.boolean(),
      /** Missing: the file was changed beyond recognition. */
      layout: layoutSchema.optional(),
      sectorBytes: z.number().int().optional(),
    }),
  },
  "drbd.configure": { input: z.strictObject({ ...named, settings: diskSettingsSchema }), result: nothing },
  "drbd.compare": { input: z.strictObject(named), result: nothing },
  /** On the server whose blocks are overwritten. */
  "drbd.repair": { input: z.strictObject(named), result: nothing },
  /** On the server that uses the disk. `bytes`: the size that both disks allow. */
  "drbd.grow": { input: z.strictObject({ ...named, bytes }), result: nothing },
  /** `mustBeReady`: fails unless the disk could grow now. */
  "drbd.read-room": {
    isParallel: true,
    input: z.strictObject({ ...named, mustBeReady: z.boolean() }),
    result: roomSchema,
  },
  /** Deletes these snapshots, and enlarges the volume below this server's copy. */
  "drbd.extend": {
    input: z.strictObject({ ...named, bytes, snapshots: z.array(volumeName) }),
    result: nothing,
  },
  /** The present connection stays. null removes the secret. Without one, it only checks that it could set it. */
  "drbd.set-secret": {
    input: z.strictObject({ ...named, secret: peerSecretSchema.nullable().optional() }),
    result: nothing,
  },
  /** `bytes`, `sectorBytes`: of the other copy. Returns the persistent name. */
  "drbd.replace": {
    input: z.strictObject({
      ...named,
      device: devicePathSchema,
      bytes,
      sectorBytes: z.number().int().optional(),
    }),
    result: z.strictObject({ device: devicePathSchema.optional() }),
  },
  /** Writes DRBD's file and handler on a server that has no copy yet. Touches no disk. */
  "drbd.prepare-copy": {
    input: z.strictObject({
      ...named,
      ...layoutSchema.shape,
      settings: diskSettingsSchema,
      secret: peerSecretSchema.optional(),
      key: peerSecretSchema.optional(),
    }),
    result: nothing,
  },
  "drbd.try-key": { input: z.strictObject(named), result: nothing },
  /** Encrypts the replication with this key; null: no longer. */
  "drbd.set-key": { input: z.strictObject({ ...named, key: peerSecretSchema.nullable() }), result: nothing },
  /** Changes the hosts, disks and addresses in the file, and connects to the other copy. */
  "drbd.set-copies": { input: z.strictObject({ ...named, copies }), result: nothing },
  /** Records the other server's new disk, so that both have the same file. */
  "drbd.set-peer-device": {
    input: z.strictObject({ ...named, hostname: nodeNameSchema, device: devicePathSchema }),
    result: nothing,
  },
} as const;
