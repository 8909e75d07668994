import { z } from "zod";

/** Ids made by us: random UUIDs. */
export const idSchema = z.uuid();

/** Identifies a machine independently of its host name. The agent derives it from /etc/machine-id for this program only. */
export const machineIdSchema = z.string().regex(/^[0-9a-f]{32}$/);

/** An instant in every message: milliseconds since 1970 UTC, by the sender's clock. */
export const instantSchema = z.number().int().nonnegative();

const objectNamePattern = /^[A-Za-z][A-Za-z0-9_-]{0,62}$/;
export const OBJECT_NAME_MAX = 63;

/**
 * Names of clusters, groups, resources, networks and fence devices. They become ids in the CIB (an XML
 * NCName) and operands of commands, so: a letter first, then letters, digits, "-" and "_"; at most 63.
 * The message is a code that forms translate.
 */
export const objectNameSchema = z.string().regex(objectNamePattern, { error: "name.invalid" });

/** `cluster_name` of a corosync.conf that other tools may have written; "" if it has none. */
export const engineNameSchema = z.string().regex(/^\P{Cc}{0,255}$/u, { error: "name.invalid" });

/** A `cluster_name` that can be the name of a certificate, and part of a file's name on a witness. */
export const witnessedNameSchema = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9_.-]{0,62}$/, { error: "name.invalid" });

/**
 * Id of an object in a CIB that others may have made: an XML NCName. New names are {@link objectNameSchema}s, which
 * are such ids too.
 */
export const cibIdSchema = z
  .string()
  .max(255)
  .regex(/^(?!__proto__$)[\p{L}_][\p{L}\p{N}\p{M}._·-]*$/u, { error: "name.invalid" });

/** A name that was given here, or the id of an object that was made elsewhere. */
export const standingNameSchema = z.union([objectNameSchema, cibIdSchema], { error: "name.invalid" });

const hostNamePattern = /^\w([\w-]*\w)?(\.\w([\w-]*\w)?)*$/;

/** A node's name, usually its host name. Unlike DNS, Linux and Corosync allow "_". */
export const nodeNameSchema = z
  .string()
  .max(63, { error: "node-name.invalid" })
  .refine((name) => hostNamePattern.test(name) && name !== "__proto__", { error: "node-name.invalid" })
  .describe("a host name: letters, digits, hyphens, underscores and dots");

/** A name of a network adapter as the kernel allows it (IFNAMSIZ 16), without "@", ":" or a leading "-". */
export const adapterNameSchema = z
  .string()
  .regex(/^[A-Za-z0-9_][A-Za-z0-9_.-]{0,14}$/, { error: "adapter.invalid" });

export const ipAddressSchema = z.union([z.ipv4(), z.ipv6()], { error: "address.invalid" });
export const subnetSchema = z.union([z.cidrv4(), z.cidrv6()], { error: "subnet.invalid" });

/** A resource type as Pacemaker names it: `ocf:heartbeat:IPaddr2`, `systemd:nginx`. */
export const resourceTypeNameSchema = z
  .string()
  .regex(/^(ocf:[A-Za-z0-9_][A-Za-z0-9_.-]*|systemd|service|lsb):[A-Za-z0-9_][A-Za-z0-9_.@-]*$/, {
    error: "resource-type.invalid",
  });

/** Agents that are built into cluster-glue. */
const gluePlugins =
  "apcmaster|apcmastersnmp|apcsmart|baytech|bladehpi|cyclades|drac3|ibmhmc|ipmilan|meatware|null|nw_rpc100s|rcd_serial|rps10|ssh|suicide|wti_mpc|wti_nps";

/** A fence agent's name: `fence_ipmilan`, or `external/ipmi` and `meatware` from cluster-glue, which older clusters use. */
export const fenceTypeNameSchema = z.union(
  [
    z.string().regex(/^fence_[A-Za-z0-9_]{1,60}$/),
    z.string().regex(new RegExp(`^((external|rhcs)/[A-Za-z0-9_-]{1,60}|${gluePlugins})$`)),
  ],
  { error: "fence-type.invalid" },
);

/** Agents of cluster-glue, which only Pacemaker's fencer can run. */
export const isExternalFenceType = (type: string): boolean => !type.startsWith("fence_");

/** The name or outlet of a node on a fence device: `3`, `2,3`, `VM alpha`. pcmk_host_map cannot contain a backslash. */
export const isPlug = (plug: string) =>
  plug !== "" && plug === plug.trim() && !/[\\\t\r\n]/.test(plug) && printablePattern.test(plug);

/** A parameter's name as agents' metadata use it. */
export const parameterNameSchema = z
  .string()
  .regex(/^[A-Za-z_][A-Za-z0-9_.-]{0,100}$/, { error: "parameter.invalid" });

// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what this refuses
const printablePattern = /^[^\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f\ufffe\uffff\p{Surrogate}]*$/u;

/** Free text that XML can carry: no control characters, no half of a sign. */
export const textSchema = z.string().max(4096).regex(printablePattern, { error: "text.control-characters" });

/** `03:00` */
export const timeOfDaySchema = z
  .string()
  .regex(/^([01]\d|2[0-3]):[0-5]\d$/, { error: "time-of-day.invalid" });

/** An absolute path on a server, to read from. */
export const filePathSchema = z
  .string()
  .max(1024)
  .regex(/^\/[^\n\r\t]+$/, { error: "path.invalid" })
  .regex(printablePattern, { error: "path.invalid" });

/** A name typed as confirmation: held against the true one, and kept with the operation. */
export const typedNameSchema = textSchema.max(255);

/** Of a definition; as large as the database counts. */
export const revisionSchema = z.number().int().min(1).max(2_147_483_647);

export const parametersSchema = z.record(parameterNameSchema, textSchema);

/** In a query: the number of an event, or of lines, as large as the database counts. */
export const cursorSchema = z.coerce.number().int().nonnegative().max(2_147_483_647).optional();

/** Names or addresses in one text, separated by commas. */
export const nameListSchema = z.string().transform((text) =>
  text
    .split(",")
    .map((name) => name.trim())
    .filter(Boolean),
);
