import { protocolFeatures } from "@/features/protocol";
import { mergedParts } from "@/protocol/feature-list";
import type { Typed } from "@/protocol/hosting";
import { apacheLayouts, usualUnits } from "@/protocol/layouts";
import type { AddressKind, ResourceType } from "@/protocol/resource-type";
import { addressForm } from "@/protocol/subnet";
import { plainTypeOf } from "@/protocol/unit-resource";

/** Something that a resource needs exclusively on every node. Two resources with the same claim stop each other. */
export interface ResourceClaim {
  what: "address" | "configuration" | "service" | "device" | "directory" | "data" | "process" | "port";
  value: string;
  /** The parameter with the value; null: the value follows from the resource type. */
  parameter: string | null;
  /** Members of one group may share it: subvolumes of one disk, for example. */
  sharedInGroup: boolean;
}

type Known = Pick<ResourceClaim, "what"> & { parameter: string; default?: string };

const mysqlFiles: readonly Known[] = [
  { what: "data", parameter: "datadir", default: "/var/lib/mysql" },
  { what: "process", parameter: "pid", default: "/var/run/mysqld/mysqld.pid" },
];

/**
 * The parameters by which the agents of Debian's resource-agents recognize their running service. Pacemaker probes each
 * resource on each node, so two resources with the same value are mistaken for each other.
 */
const claimed: Record<string, readonly Known[]> = {
  IPaddr: [{ what: "address", parameter: "ip" }],
  IPaddr2: [{ what: "address", parameter: "ip" }],
  IPv6addr: [{ what: "address", parameter: "ipv6addr" }],
  nginx: [{ what: "configuration", parameter: "configfile", default: "/etc/nginx/nginx.conf" }],
  apache: [{ what: "configuration", parameter: "configfile", default: apacheLayouts.debian.configuration }],
  redis: [{ what: "configuration", parameter: "config", default: "/etc/redis/redis.conf" }],
  rsyncd: [{ what: "configuration", parameter: "conffile", default: "/etc/rsyncd.conf" }],
  VirtualDomain: [{ what: "configuration", parameter: "config" }],
  pgsql: [{ what: "data", parameter: "pgdata", default: "/var/lib/pgsql/data" }],
  mysql: mysqlFiles,
  mariadb: mysqlFiles,
  LVM: [{ what: "device", parameter: "volgrpname" }],
};

/** File systems that can be mounted on several nodes or directories at the same time. */
const sharedFileSystem =
  /^(nfs4?|cifs|smb\w*|gluster\w*|ceph|gfs2|ocfs2|lustre|gpfs|tmpfs|overlay|aufs|none|bind|fuse.*)$/;

export const featureResourceTypes = mergedParts(protocolFeatures, "resourceTypes");
const declared = new Map<string, ResourceType>(Object.entries(featureResourceTypes));

/** How a resource brings its address to its node; null: it brings none, or its standard agent moves it in another way. */
export const addressKindOf = ({ type, parameters }: Typed): AddressKind | null =>
  /:IPaddr2?$/.test(type) ? "lan" : (declared.get(type)?.address?.(parameters) ?? null);

/** Resource agents that run the same program have the same usual type. */
export const usualTypeOf = (type: string): string => declared.get(type)?.usualType ?? type;

/** Claims of a resource with this type and these parameters. Unknown types claim nothing. */
export function claimsOf(type: string, parameters: Readonly<Record<string, string>>): ResourceClaim[] {
  const plainType = plainTypeOf({ type, parameters });
  const [standard, provider, agent = ""] = plainType.split(":");
  if (standard === "systemd" || standard === "service" || standard === "lsb")
    return [service(plainType.replace(/^[^:]*:/, "").replace(/\.service$/, ""))];
  if (declared.get(type)?.address?.(parameters)) return claimsOf("ocf:heartbeat:IPaddr2", parameters);
  if (usualTypeOf(type) !== type) return claimsOf(usualTypeOf(type), parameters);
  if (standard !== "ocf" || provider !== "heartbeat") return [];
  if (agent === "Filesystem") return fileSystemClaims(parameters);
  if (agent === "nfsserver") return [service("nfs-server")];
  const port = agent === "pgsql" ? [postgresPort(parameters)] : [];
  const found = (claimed[agent] ?? []).flatMap(({ what, parameter, default: usual }): ResourceClaim[] => {
    const said = (parameters[parameter] || usual || "").trim();
    if (said === "") return [];
    const value = what === "address" ? withoutPrefix(said) : said;
    const units = (what === "configuration" && usualUnits.get(value)) || [];
    return [{ what, value, parameter, sharedInGroup: false }, ...units.map(service)];
  });
  // Without the parameter, the resource agent takes the file of whichever family it runs on.
  if (agent === "apache" && !parameters.configfile) found.push(service(apacheLayouts.el.unit));
  return [...found, ...port];
}

/** PostgreSQL servers with different addresses may share a port, but not the Unix socket, whose name contains the port. */
function postgresPort({ pgport, socketdir }: Readonly<Record<string, string>>): ResourceClaim {
  const port = pgport?.trim() || "5432";
  const isUsual = !socketdir || /^(\/var)?\/run\/postgresql\/?$/.test(socketdir.trim());
  const value = isUsual ? port : `${trimmed(socketdir.trim())}/.s.PGSQL.${port}`;
  return { what: "port", value, parameter: "pgport", sharedInGroup: false };
}

function fileSystemClaims(parameters: Readonly<Record<string, string>>): ResourceClaim[] {
  const { device = "", directory = "", fstype = "", options = "" } = parameters;
  const isShared = sharedFileSystem.test(fstype) || /(^|,)r?bind(,|$)/.test(options);
  const claims: ResourceClaim[] = [
    { what: "device", value: isShared ? "" : device, parameter: "device", sharedInGroup: true },
    { what: "directory", value: trimmed(directory), parameter: "directory", sharedInGroup: false },
  ];
  return claims.filter(({ value }) => value !== "");
}

const service = (unit: string): ResourceClaim => ({
  what: "service",
  value: unit,
  parameter: null,
  sharedInGroup: false,
});

const withoutPrefix = (address: string) => addressForm(address.replace(/\/.*$/, ""));

const trimmed = (directory: string) => directory.replace(/(.)\/+$/, "$1");

/** The address that a resource brings to its node; null: it brings none. */
export const addressOfResource = (resource: Typed): string | null =>
  ((addressKindOf(resource) || resource.type.endsWith(":aws-vpc-move-ip")) && resource.parameters.ip) || null;

/** Conflicting claims have the same key. */
export const claimKey = ({ what, value }: Pick<ResourceClaim, "what" | "value">) => `${what} ${value}`;
