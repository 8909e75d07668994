import { z } from "zod";
import { spaceMibSchema, spacePlaceSchema } from "@/features/storage/replicated-disks/protocol-space";
import { devicePathSchema, mountPointSchema, newDiskFields } from "@/protocol/disk-paths";
import { fileSystemSchema } from "@/protocol/file-system";
import { idSchema, ipAddressSchema, nodeNameSchema, objectNameSchema } from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { undoFields } from "@/protocol/unfinished-disk";

/** DRBD 8.4, which is in the kernels of Debian, copies between two nodes. */
export const COPIES = 2;

/** With which DRBD's peers authenticate each other. DRBD takes up to 63 characters. */
export const peerSecretSchema = z.string().regex(/^[0-9a-f]{32,62}$/);

export const newDiskOperations = [
  /** Makes a replicated disk out of a disk or free space of each node, and a group that mounts it. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      clusterId: idSchema,
      type: z.literal("replicated-disk.create"),
      ...newDiskFields,
      disks: z
        .array(
          z.union([
            z.strictObject({ node: nodeNameSchema, device: devicePathSchema }),
            z.strictObject({
              node: nodeNameSchema,
              place: spacePlaceSchema.describe("makes a volume or a file there"),
            }),
          ]),
        )
        .length(COPIES),
      sizeMib: spaceMibSchema.optional().describe("of each volume or file that is made"),
      network: objectNameSchema.describe("the network over which DRBD copies"),
      encrypt: z.boolean().optional().describe("by IPsec; missing: unless the network is private"),
      source: nodeNameSchema
        .nullable()
        .default(null)
        .describe("the node whose disk has an ext4 file system to keep; null: both are empty"),
    }),
    cancellation: "possible",
    commands: "change",
  }),
  /** Removes a disk with the group that mounts it. A current copy that was made here becomes an ordinary disk. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      clusterId: idSchema,
      type: z.literal("replicated-disk.delete"),
      name: objectNameSchema.describe("of the disk's group"),
    }),
    cancellation: "all-or-nothing",
    commands: "change",
  }),
] as const;

/** Packages that the nodes need. */
export const newDiskPackages = ["drbd-utils", "psmisc"] as const;
export const ipsecPackages = ["charon-systemd"] as const;

/** A copy in DRBD's configuration. */
export const copySchema = z.strictObject({
  hostname: nodeNameSchema.describe("uname -n, by which DRBD finds its own part of the file"),
  device: devicePathSchema,
  address: ipAddressSchema,
});
export type Copy = z.infer<typeof copySchema>;

const named = { drbd: objectNameSchema };
const fileSystem = fileSystemSchema.default("ext4");
const hasData = z.boolean().default(false);
const nothing = z.strictObject({});

export const newDiskTasks = {
  /** Checks that the disk is empty or can be taken over, and that DRBD runs here. Changes nothing. */
  "drbd.check-disk": {
    input: z.strictObject({
      ...named,
      device: devicePathSchema,
      mountPoint: mountPointSchema,
      fileSystem,
      hasData,
    }),
    result: z.strictObject({
      bytes: z.number(),
      /** Device numbers and ports that DRBD uses here. */
      minors: z.array(z.number().int()),
      ports: z.array(z.number().int()),
      device: devicePathSchema.optional().describe("its persistent name"),
      path: z.string().optional().describe("its name in the server's report"),
      sectorBytes: z.number().int().optional(),
      uuid: z.guid().optional().describe("of the file system to keep"),
      version: z.number().int().optional().describe("of DRBD's module"),
    }),
  },
  /** Why this server could not encrypt a disk's replication. Changes nothing. */
  "drbd.check-encryption": {
    isParallel: true,
    input: nothing,
    result: z.strictObject({ obstacle: z.enum(["kernel", "other-ipsec", "package"]).nullable() }),
  },
  /** Shrinks an ext4 file system by the size of DRBD's metadata. */
  "drbd.shrink": {
    isJob: true,
    delaysShutdown: true,
    input: z.strictObject({ device: devicePathSchema, uuid: z.guid() }),
    /** Damage is a result, because a cancellation would hide a failure. */
    result: z.strictObject({ damage: z.strictObject({ undoFile: z.string() }).nullable() }),
  },
  /** Writes DRBD's configuration and makes this server's copy. */
  "drbd.make-copy": {
    input: z.strictObject({
      ...named,
      minor: z.number().int().min(0).max(255),
      port: z.number().int().min(1).max(65_535),
      copies: z.array(copySchema).length(COPIES),
      hasData,
      secret: peerSecretSchema.optional(),
      key: peerSecretSchema.optional().describe("for IPsec"),
    }),
    result: nothing,
  },
  /** On one server, once both copies are connected: makes the file system, or starts to copy the existing one. */
  "drbd.format": {
    input: z.strictObject({ ...named, seconds: z.number().int().max(120), fileSystem, hasData }),
    result: nothing,
  },
  /** Makes the mount point and stops DRBD's resource, which Pacemaker starts from then on. */
  "drbd.hand-over": { input: z.strictObject({ ...named, mountPoint: mountPointSchema }), result: nothing },
  /** Undoes `drbd.make-copy`: the disk is empty again, and a volume or file that was made for it is gone. */
  "drbd.remove-copy": {
    input: z.strictObject({ ...named, ...undoFields, device: devicePathSchema }),
    result: nothing,
  },
  /** Stops DRBD, and changes no data. */
  "drbd.stop-copy": { input: z.strictObject(named), result: nothing },
  /** Ends the replication. The data stays, as on an ordinary disk. */
  "drbd.release-copy": {
    input: z.strictObject({
      ...named,
      data: z.enum(["old", "erase"]).optional().describe("old: the device keeps DRBD's signature"),
      device: z.string().startsWith("/dev/").optional().describe("counts if the file is gone already"),
    }),
    result: nothing,
  },
} as const;
