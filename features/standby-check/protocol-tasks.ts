import { z } from "zod";
import { cibIdSchema, idSchema, ipAddressSchema } from "@/protocol/names";
import { serverPathSchema, serviceNeedsSchema } from "@/protocol/service-needs";

/** The owner listens here while a copy runs. */
export const COPY_PORT = 5410;
/** Has one folder for each copy, named after its id. */
export const COPIES_FOLDER = "/var/lib/understudy/standby";

const none = z.strictObject({});
const name = serviceNeedsSchema.shape.users.element.shape.name;
const count = z.number().int().nonnegative();
const paths = z.array(serverPathSchema).max(20_000);
/** SHA-256 of an agent's certificate. */
const fingerprint = z.string().regex(/^[0-9A-F:]{95}$/);
const passwdField = z.string().regex(/^(\/[^:\p{Cc}]{0,4095})?$/u);

const scopeSchema = z.strictObject({ needs: serviceNeedsSchema, except: paths });
export type Scope = z.infer<typeof scopeSchema>;

export const entrySchema = z.strictObject({
  path: z.string(),
  kind: z.enum(["file", "folder", "link"]),
  /** Of a file's content or a link's target. It must not reach the API. */
  digest: z.string(),
  /** The same with the server's own name and addresses masked. Missing: the file has none of them. */
  maskedDigest: z.string().optional(),
  mode: count,
  /** Names, or the number where an id has none. */
  user: z.string(),
  group: z.string(),
  uid: count,
  gid: count,
  bytes: count,
  changedAt: z.number(),
});
export type Entry = z.infer<typeof entrySchema>;

const treeSchema = z.strictObject({
  path: z.string(),
  exists: z.boolean(),
  /** The first files that contain the server's own name or address. */
  ownFiles: z.array(z.string()),
  /** null: reading it takes too long. */
  digest: z.string().nullable(),
  bytes: count,
  /** null: not asked for, or too many. */
  entries: z.array(entrySchema).nullable(),
});
export type Tree = z.infer<typeof treeSchema>;

/** A directory also has names such as `domain users`. */
const anyName = z.string().regex(/^[^-:;/\p{Cc}][^:;/\p{Cc}]{0,254}$/u);
const groupSchema = z.strictObject({ name: anyName, id: count });
const userSchema = groupSchema.extend({ group: anyName, home: passwdField, loginShell: passwdField });
const accountKind = z.enum(["user", "group"]);
export type AccountKind = z.infer<typeof accountKind>;

/** `isRemote`: it comes from a directory such as LDAP. */
const accountState = { isMovable: z.boolean(), isRemote: z.boolean().optional() };
const accountsSchema = z.strictObject({
  users: z.array(userSchema.extend(accountState)),
  groups: z.array(groupSchema.extend({ ...accountState, members: z.array(z.string()) })),
});
export type Accounts = z.infer<typeof accountsSchema>;

const certificateSchema = z.strictObject({
  path: z.string(),
  validFrom: z.string(),
  validTo: z.string(),
  /** If it names this server: its names and issuer with that name masked, and the files with its key. */
  own: z.strictObject({ names: z.string(), keys: z.array(z.string()) }).optional(),
});

const inventorySchema = z.strictObject({
  fingerprint,
  hasTar: z.boolean(),
  /** Left out besides `except`. */
  foreign: z.array(z.strictObject({ path: z.string(), isMount: z.boolean() })),
  packages: z.record(z.string(), z.string()),
  /** Accounts that have a needed name or id, or own a needed file. */
  ...accountsSchema.shape,
  trees: z.array(treeSchema),
  certificates: z.array(certificateSchema),
  images: z.array(z.strictObject({ name: z.string(), id: z.string(), bytes: count })),
  /** One for each needed container. `hasParts`: its volumes and networks exist. The digest must not reach the API. */
  containers: z
    .array(
      z.strictObject({
        hasParts: z.boolean(),
        found: z.strictObject({ digest: z.string(), isRunning: z.boolean(), isHeld: z.boolean() }).nullable(),
      }),
    )
    .optional(),
  units: z.array(
    z.strictObject({ name, isActive: z.boolean(), isEnabled: z.boolean(), isMasked: z.boolean() }),
  ),
  /** Listeners at the needed port numbers. */
  listeners: serviceNeedsSchema.shape.ports,
  space: z.array(z.strictObject({ path: z.string(), mountPoint: z.string(), free: z.number() })),
});
export type Inventory = z.infer<typeof inventorySchema>;

/** An id of null: any free one. */
const accountWorkSchema = z.strictObject({
  /** Accounts of the standby that give up their id. */
  moves: z.array(groupSchema.extend({ kind: accountKind })),
  groups: z.array(groupSchema.extend({ id: count.nullable() })),
  users: z.array(userSchema.extend({ id: count.nullable() })),
  memberships: z.array(z.strictObject({ user: name, group: name })),
});
export type AccountWork = z.infer<typeof accountWorkSchema>;

const routeSchema = z.strictObject({ owner: ipAddressSchema, standby: ipAddressSchema });
export type Route = z.infer<typeof routeSchema>;

/** `peer`: the other server of the copy. */
export const transferSchema = scopeSchema.extend({
  routes: z.array(routeSchema).min(1).max(4),
  peer: fingerprint,
});
export type Transfer = z.infer<typeof transferSchema>;

export const standbyTasks = {
  /** What this server has of a service's needs. `listed`: the trees whose entries to return. */
  "standby.inspect": {
    isParallel: true,
    isResultKept: false,
    input: scopeSchema.extend({ listed: paths, ownWords: z.array(z.string().min(1).max(255)).max(64) }),
    result: inventorySchema,
  },
  /** The server's local system accounts, and those with these names or ids. */
  "standby.system-accounts": {
    isParallel: true,
    isResultKept: false,
    input: z.strictObject({ users: z.array(anyName).max(4000), groups: z.array(anyName).max(4000) }),
    result: accountsSchema,
  },
  /** The versions that the server would install. Refreshes its package lists. */
  "standby.find-packages": {
    isParallel: true,
    isResultKept: false,
    input: z.strictObject({ names: z.array(name).min(1) }),
    result: z.strictObject({ versions: z.record(z.string(), z.string()) }),
  },
  /** Lets one standby read these files and images. Replaces an earlier offer. */
  "standby.offer": { input: transferSchema, result: none },
  "standby.end-offer": { input: none, result: none },
  /** Creates accounts, installs packages, and fetches what the owner offers. */
  "standby.prepare": {
    isJob: true,
    delaysShutdown: true,
    input: transferSchema.extend({
      id: idSchema,
      accounts: accountWorkSchema,
      group: cibIdSchema.optional(),
    }),
    /** The archive of replaced and removed files; null: there were none. */
    result: z.strictObject({ kept: z.string().nullable() }),
  },
  /** Safe to repeat, and for a preparation that never began. */
  "standby.undo": { input: z.strictObject({ id: idSchema }), result: none },
} as const;
