import { type GroupObject, groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { phrase } from "@/protocol/phrase";
import { usualTypeOf } from "@/protocol/resource-claims";
import type { Situation, Trouble } from "@/server/attention/situation";

/** Resource type → Debian's units of the same service, and the configuration with which they start it. */
const packagedServices: Record<string, { units: string[]; parameter?: string; usual?: string }> = {
  "ocf:heartbeat:nginx": { units: ["nginx"], parameter: "configfile", usual: "/etc/nginx/nginx.conf" },
  "ocf:heartbeat:apache": { units: ["apache2"], parameter: "configfile", usual: "/etc/apache2/apache2.conf" },
  "ocf:heartbeat:mysql": { units: ["mariadb", "mysql"], parameter: "config", usual: "/etc/mysql/my.cnf" },
  "ocf:heartbeat:postfix": { units: ["postfix"], parameter: "config_dir", usual: "/etc/postfix" },
  "ocf:heartbeat:nfsserver": { units: ["nfs-server"] },
};

/** Services of the cluster that a node also starts by itself. */
export const startsAtBoot = ({ definition, hosts }: Pick<Situation, "definition" | "hosts">): Trouble[] =>
  groupsOf(definition).flatMap((group) => {
    const [first, ...causes] = Object.entries(hosts).flatMap(([node, host]) => {
      const enabled = host?.bootServices ?? [];
      return group.resources
        .flatMap((resource) => unitsOf(resource, group, enabled))
        .filter((unit) => enabled.includes(unit))
        .map((unit) => phrase("attention.starts-at-boot", { unit, node, group: group.name }));
    });
    if (!first) return [];
    const about = { kind: "group", name: group.name } as const;
    return [
      { kind: "starts-at-boot", level: "at-risk", about, phrase: first, causes, since: null, remedies: [] },
    ];
  });

/** The units that would start this resource's service outside the cluster. */
function unitsOf(
  { type, parameters }: ResourceObject,
  { kind }: GroupObject,
  enabled: readonly string[],
): string[] {
  const own = /^(?:systemd|service|lsb):(.+?)(?:\.service)?$/.exec(type)?.[1];
  // A clone runs the very same unit on every node anyway.
  if (own) return kind === "clone" ? [] : [own];
  if (type === "ocf:heartbeat:pgsql") {
    // `postgresql` starts only the instances whose start.conf says so.
    const [, version, name] = /^\/etc\/postgresql\/([^/]+)\/([^/]+)\//.exec(parameters.config ?? "") ?? [];
    const instance = `postgresql@${version}-${name}`;
    return enabled.includes(instance) && enabled.includes("postgresql") ? ["postgresql"] : [instance];
  }
  const { units = [], parameter = "", usual } = packagedServices[usualTypeOf(type)] ?? {};
  return (parameters[parameter] ?? usual) === usual ? units : [];
}
