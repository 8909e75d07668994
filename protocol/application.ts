import { z } from "zod";
import { instantSchema } from "@/protocol/names";
import { phraseSchema } from "@/protocol/problem";

/**
 * `newest`: the copy that serves, or that served last; no other has more. `current`: it can take over, and loses no more than
 * its replication promises. `behind`: it lacks writes. `copying`: it is not filled yet. `absent`: this place has no copy.
 */
export const standingSchema = z.enum(["newest", "current", "behind", "copying", "absent", "unknown"]);
export type Standing = z.infer<typeof standingSchema>;

export const dataCopySchema = z.strictObject({
  place: z.string().describe("a node, or the cluster of a site"),
  standing: standingSchema,
  isPresent: z.boolean().describe("false: its node or site does not answer"),
  servedLast: z.boolean().nullable().describe("clients wrote to it last; null: unknown"),
  writtenAt: instantSchema.nullable().describe("its last write; null: unknown, or it is in use"),
  behindSince: instantSchema
    .nullable()
    .describe("it lacks the writes after this instant; null: none, or unknown"),
  behindBytes: z.number().nullable().describe("null: none, or unknown"),
  isNeeded: z.literal(true).optional().describe("it may have last writes that no other node has fetched yet"),
  mayTakeOver: z.literal(true).optional().describe("it is behind, but the cluster would still use it"),
  isStalled: z.literal(true).optional().describe("its standing is copying, but nothing is known to fill it"),
  isRollbackSource: z
    .literal(true)
    .optional()
    .describe("an unfinished rollback needs a snapshot that only its node has, or may have"),
  evidence: phraseSchema.nullable().describe("what the standing is concluded from"),
});
export type DataCopy = z.infer<typeof dataCopySchema>;

export const dataSetSchema = z.strictObject({
  kind: z
    .string()
    .describe("database, replicated-disk, shared-disk, folder, remote-site, promotable; more may follow"),
  resource: z.string().describe("the resource that manages it"),
  mounts: z.array(z.string()).optional().describe("the resources that mount it"),
  places: z.enum(["nodes", "sites"]),
  isShared: z.literal(true).optional().describe("the nodes reach one store: their copies are the same data"),
  copies: z.array(dataCopySchema),
  isServed: z
    .boolean()
    .optional()
    .describe("its application is known to run; missing: its kind does not report this"),
  isProtected: z
    .boolean()
    .nullable()
    .optional()
    .describe("its replication works as promised; null: unknown; missing: only its copies tell"),
  mayLose: z
    .union([z.number(), z.enum(["unlimited", "unknown"])])
    .optional()
    .describe("seconds of acknowledged writes that a current copy may lack; missing: none"),
  needsChoice: z.boolean().describe("the cluster cannot decide by itself which copy to use"),
  canErase: z.boolean().describe("deleting the application can also erase this data"),
});
export type DataSet = z.infer<typeof dataSetSchema>;

export const endpointSchema = z.strictObject({
  address: z.string(),
  port: z.number().nullable().describe("null: unknown"),
  morePorts: z.array(z.number()).optional().describe("others that clients use, such as 443"),
  isReadOnly: z.boolean(),
  group: z.string().describe("the group that has the address"),
});
export type Endpoint = z.infer<typeof endpointSchema>;

/** What an administrator owns: a service with its groups, addresses and data. Derived from the definition, never stored. */
export const applicationSchema = z.strictObject({
  name: z.string().describe("of its main group"),
  kinds: z.array(z.string()).describe("of the features that claim parts of it; empty: an ordinary group"),
  product: z.string().nullable().describe("PostgreSQL, for example; null: unknown"),
  groups: z.array(z.string()).describe("the main group first"),
  essentials: z
    .array(z.string())
    .describe("groups, resources and rules that can only be deleted with the application"),
  rules: z.array(z.string()).describe("ids of the constraints that tie its groups together"),
  endpoints: z.array(endpointSchema),
  dataSets: z.array(dataSetSchema),
  otherMounts: z
    .array(z.string())
    .optional()
    .describe("resources that mount a device which is none of its data sets"),
});
export type Application = z.infer<typeof applicationSchema>;

/** A copy with the given facts. The others are unknown. */
export const dataCopy = (
  facts: Pick<DataCopy, "place" | "standing" | "isPresent"> & Partial<DataCopy>,
): DataCopy => ({
  servedLast: null,
  writtenAt: null,
  behindSince: null,
  behindBytes: null,
  evidence: null,
  ...facts,
});

/** Whether a service can run on this copy without losing more than its replication promises. */
export const isUpToDate = ({ standing }: DataCopy): boolean =>
  standing === "newest" || standing === "current";

export const newestCopyOf = ({ copies }: DataSet): DataCopy | null =>
  copies.find(({ standing }) => standing === "newest") ?? null;

/** Whether it is open which of several copies to keep. */
export const needsNewestCopy = (dataSet: DataSet): boolean =>
  dataSet.places === "nodes" &&
  !dataSet.isShared &&
  !dataSet.copies.some(isUpToDate) &&
  dataSet.copies.filter(({ standing }) => standing !== "absent").length > 1;

/** Whether a copy is, or may be, on this node's own disks. */
export const hasOwnCopyOn = ({ places, isShared, copies }: DataSet, node: string): boolean =>
  places === "nodes" &&
  !isShared &&
  copies.some(({ place, standing }) => place === node && standing !== "absent");

/** The application that has this group as a part. */
export const applicationWith = (
  applications: Record<string, Application>,
  group: string,
): Application | null => Object.values(applications).find(({ groups }) => groups.includes(group)) ?? null;

/** A copy that is away was the newest when it last reported. It still is only if all others are known to lack writes. */
export const isSurelyNewest = (copy: DataCopy, { copies }: Pick<DataSet, "copies">): boolean =>
  copy.standing === "newest" && (copy.isPresent || copies.every(({ standing }) => standing !== "unknown"));
