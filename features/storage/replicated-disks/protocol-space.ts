import { z } from "zod";
import { devicePathSchema, mountPointSchema, SMALLEST_DISK_BYTES } from "@/protocol/disk-paths";
import { fileSystemSchema } from "@/protocol/file-system";
import { objectNameSchema } from "@/protocol/names";

/** The first agent protocol that makes volumes and files for copies. */
export const DISK_SPACE_SINCE = 23;

/** Where a server can make room for a copy without a spare disk. */
export const spacePlaceSchema = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("volume"), group: z.string().regex(/^\w(?!.*\.\.)[\w+.-]{0,126}$/) }),
  z.strictObject({ kind: z.literal("file"), folder: mountPointSchema }),
]);
export type SpacePlace = z.infer<typeof spacePlaceSchema>;

/** A request names exactly one of them for a copy. */
export const deviceOrPlace = {
  device: devicePathSchema.optional(),
  place: spacePlaceSchema.optional().describe("in place of a device: makes a volume or a file there"),
};

export const SMALLEST_SPACE_MIB = SMALLEST_DISK_BYTES / 1024 ** 2;
export const spaceMibSchema = z
  .number()
  .int()
  .min(SMALLEST_SPACE_MIB)
  .max(1024 ** 3);

const freeSpaceSchema = z.strictObject({
  place: spacePlaceSchema,
  freeBytes: z.number().min(0).describe("after the reserve for the system"),
});
export type FreeSpace = z.infer<typeof freeSpaceSchema>;

const foundSpaceSchema = z.strictObject({
  hasDrbd: z.boolean().describe("the kernel has the module"),
  spaces: z.array(freeSpaceSchema).describe("best first"),
});

const newSpace = { drbd: objectNameSchema, place: spacePlaceSchema, sizeMib: spaceMibSchema };

export const spaceTasks = {
  /** Changes nothing, and needs neither a cluster nor DRBD's tools. */
  "disk-space.find": { isParallel: true, input: z.strictObject({}), result: foundSpaceSchema },
  /** Like `drbd.check-disk`, for a device that does not exist yet. */
  "disk-space.check": {
    input: z.strictObject({ ...newSpace, mountPoint: mountPointSchema, fileSystem: fileSystemSchema }),
    result: z.strictObject({
      minors: z.array(z.number().int()),
      ports: z.array(z.number().int()),
      version: z.number().int(),
      sectorBytes: z.number().int().describe("a file can also have larger sectors"),
    }),
  },
  /** Makes an empty volume or file. If that fails, nothing of it stays. */
  "disk-space.make": {
    input: z.strictObject({
      ...newSpace,
      id: z.string().regex(/^[0-9a-f]{8}$/),
      sectorBytes: z.number().int().min(512).max(65_536).optional().describe("of the other copy"),
      isSetUp: z.boolean().describe("of a new disk, which `drbd.remove-copy` undoes"),
    }),
    result: z.strictObject({}),
  },
  /** Deletes such a volume or file with its data. Refused while anything uses or names it. */
  "disk-space.remove": { input: z.strictObject({ device: devicePathSchema }), result: z.strictObject({}) },
} as const;
