import { z } from "zod";
import {
  type Destination,
  everyMinutesSchema,
  hostSchema,
  publicKeySchema,
} from "@/features/storage/snapshots/protocol";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { cibIdSchema, idSchema, textSchema, typedNameSchema } from "@/protocol/names";
import { newestFilesSchema } from "@/protocol/newest-files";
import { operationEntry } from "@/protocol/operation-entry";

/** One end of a link between disks of two clusters. */
const linkSchema = z.strictObject({
  /** The same at both ends. */
  id: idSchema,
  role: z.enum(["active", "standby"]),
  /** The operation that gave this end its role. Copies that it sent before then are gone. */
  term: idSchema,
  asksFirst: z
    .boolean()
    .optional()
    .describe("after a start of its cluster, it serves only if the other site is still its standby"),
  everyMinutes: everyMinutesSchema,
  peerClusterId: idSchema,
  /** The nodes of the other cluster. */
  peers: z.array(
    z.strictObject({
      host: hostSchema,
      port: z.number().int(),
      hostKey: publicKeySchema,
      publicKey: publicKeySchema,
    }),
  ),
});
export type Link = z.infer<typeof linkSchema>;
export const remoteSiteJob = { name: "update-remote-site", schema: linkSchema } as const;

/** Pacemaker keeps a ticket through failovers, and forgets it when all nodes have stopped. */
export const ticketOf = (link: string): string => `understudy-site-${link}`;

/** The other site's SSH server confines the key to the folder of copies. */
export const destinationOf = ({ id, term, peers }: Link): Destination => ({
  id,
  record: term,
  servers: peers.map(({ host, port, hostKey }) => ({ host, port, hostKey, user: "root" })),
  directory: "/",
  keep: 2,
});

/** In the disk's folder of snapshots, named after the time at which the site became the standby. */
export const keptFolderSchema = z.string().regex(/^kept-\d{8}T\d{6}Z$/, { error: "name.invalid" });
const keptFilesSchema = z.strictObject({
  folder: keptFolderSchema,
  path: z.string().describe("where the files are now"),
  isMoved: z.boolean().describe("false: they stay in place until a copy is applied"),
});
export type KeptFiles = z.infer<typeof keptFilesSchema>;

/** Recorded on each disk with its files, so that no change of a definition can alter it. */
export const filesTermSchema = z.strictObject({
  term: z
    .number()
    .int()
    .min(0)
    .describe("rises with every switch; the site with the higher one was active later"),
  role: linkSchema.shape.role,
});
export type FilesTerm = z.infer<typeof filesTermSchema>;

/** In a server's report: the time of the newest complete copy on each standby disk that it has mounted. */
const remoteSiteReport = {
  receivedCopies: z.array(z.strictObject({ resource: z.string(), at: z.number() })).optional(),
  keptSiteFiles: z.array(keptFilesSchema.extend({ resource: z.string() })).optional(),
  siteFiles: z.array(filesTermSchema.extend({ resource: z.string() })).optional(),
  waitingSites: z.array(z.string()).optional().describe("mounted disks whose link lacks its ticket"),
} as const;

const remoteLinkSchema = linkSchema.omit({ peers: true }).extend({
  resource: z.string(),
  /** At a standby site; null: none, or unknown. */
  receivedAt: z.number().nullable(),
  isWaiting: z
    .literal(true)
    .optional()
    .describe("its services wait until the other site confirms that it has not taken over"),
  files: filesTermSchema.optional().describe("missing: the disk is not mounted, or has no record"),
  kept: z
    .array(keptFilesSchema)
    .optional()
    .describe("this site's own files, from when the other site's were chosen"),
});
export type RemoteLink = z.infer<typeof remoteLinkSchema>;

const resource = cibIdSchema.describe("mounts the disk");
const ofDisk = { id: idSchema, clusterId: idSchema, resource };
const reason = textSchema.max(500).default("");

export const remoteSiteOperations = [
  /** Makes a disk of another cluster the standby of this one, and takes its services offline. */
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("remote-site.link"),
      standby: z.strictObject({ clusterId: idSchema, resource }),
      everyMinutes: everyMinutesSchema,
      port: z.number().int().min(1).max(65_535).default(22).describe("of the SSH servers of all nodes"),
      confirmName: typedNameSchema.describe("the name of the standby's cluster"),
      reason,
    }),
    cancellation: "all-or-nothing",
    commands: "commands.none-sites",
  }),
  /** Makes this site the active one. */
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("remote-site.switch"),
      force: z
        .boolean()
        .default(false)
        .describe(
          "the other site is lost: start from the last copy; or no site is active, the wrong one is, or the other served later: keep this site's files",
        ),
      reason,
    }),
    cancellation: "possible",
    commands: "commands.none-sites",
  }),
  /** At the standby site: starts the services on a fresh copy and stops them again, while the active site keeps serving. */
  operationEntry({
    request: z.strictObject({ ...ofDisk, type: z.literal("remote-site.rehearse") }),
    cancellation: "possible",
    commands: "commands.none-sites",
  }),
  /** Removes this end of the link, and the other end if it can be reached. */
  operationEntry({
    request: z.strictObject({ ...ofDisk, type: z.literal("remote-site.unlink") }),
    cancellation: "short",
    commands: "commands.none-sites",
  }),
  /** Deletes the files that this site kept when the other site's were chosen. */
  operationEntry({
    request: z.strictObject({
      ...ofDisk,
      type: z.literal("remote-site.delete-kept-files"),
      folder: keptFolderSchema,
      reason,
    }),
    cancellation: "all-or-nothing",
    commands: "commands.none-sites",
  }),
] as const;

const remoteSiteApi = {
  /** The files that were changed last on this site's disk, without the copies that it has received. Changes nothing. */
  readNewestSiteFiles: {
    audit: "run.read",
    method: "get",
    path: "/api/v1/clusters/{id}/resources/{name}/site-files",
    params: z.strictObject({ id: idSchema, name: resource }),
    query: z.strictObject({}),
    body: z.strictObject({}),
    answer: newestFilesSchema,
  },
} as const;

const nothing = z.strictObject({});
const ofLink = z.strictObject({ id: idSchema, resource });

export const remoteSiteTasks = {
  "remote-site.host-key": { input: nothing, result: z.strictObject({ hostKey: publicKeySchema }) },
  /** Lets exactly these keys write to the link's folder of copies. `hosts` has the address of each key. */
  "remote-site.authorize": {
    input: ofLink.extend({
      keys: z.array(publicKeySchema).max(32),
      hosts: z.array(hostSchema).max(32).optional(),
      narrows: z.boolean().optional().describe("also if the link's keys work from any address so far"),
    }),
    result: nothing,
  },
  /** Deletes the link's keys on this node, and its term if the disk is mounted here. */
  "remote-site.forget": { input: ofLink, result: nothing },
  /** Lets the link's services run until the cluster stops. */
  "remote-site.grant": { input: z.strictObject({ id: idSchema }), result: nothing },
  "remote-site.read-term": {
    isParallel: true,
    input: ofLink,
    result: z.strictObject({ files: filesTermSchema.nullable(), isHalfApplied: z.boolean().optional() }),
  },
  "remote-site.read-files": {
    isParallel: true,
    input: z.strictObject({ resource }),
    result: newestFilesSchema,
  },
  "remote-site.write-term": { input: ofLink.extend({ files: filesTermSchema.nullable() }), result: nothing },
  /** Replaces the disk's files with the newest complete copy. Refused if they were active later than `term`, the sender's. */
  "remote-site.apply-copy": {
    isJob: true,
    input: ofLink.extend({
      term: filesTermSchema.shape.term.optional(),
      links: z
        .boolean()
        .optional()
        .describe("hard links instead of copying: the site is to become the active one"),
    }),
    result: nothing,
  },
  "remote-site.delete-copies": { isJob: true, input: ofLink, result: nothing },
  /** Makes the next `apply-copy` move the disk's files aside instead of replacing them. */
  "remote-site.keep-files": { input: z.strictObject({ resource }), result: nothing },
  "remote-site.delete-kept-files": {
    isJob: true,
    input: z.strictObject({ resource, folder: keptFolderSchema }),
    result: nothing,
  },
} as const;

export const remoteSiteProtocol = {
  api: remoteSiteApi,
  operations: remoteSiteOperations,
  tasks: remoteSiteTasks,
  report: remoteSiteReport,
  state: { remoteLinks: z.array(remoteLinkSchema).default([]) },
  attention: { "remote-site-behind": "fence-device-untested" },
  remedies: [z.strictObject({ do: z.literal("choose-site") })],
} as const satisfies FeatureProtocol;
