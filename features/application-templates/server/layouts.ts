import { mysqlFiles } from "@/features/application-templates/templates/mysql";
import { RPM_DATA } from "@/features/application-templates/templates/postgresql";
import type { Parameters } from "@/features/application-templates/templates/template";
import { apacheLayouts } from "@/protocol/layouts";

const apaches = Object.values(apacheLayouts);

/** Resource type → all families' units of the same service, and the configurations with which they start it. */
const services: Record<string, { units: string[]; parameter?: string; usual?: string[] }> = {
  "ocf:heartbeat:nginx": { units: ["nginx"], parameter: "configfile", usual: ["/etc/nginx/nginx.conf"] },
  "ocf:heartbeat:apache": {
    units: [...new Set(apaches.map(({ unit }) => unit))],
    parameter: "configfile",
    usual: apaches.map(({ configuration }) => configuration),
  },
  "ocf:heartbeat:mysql": {
    units: ["mariadb", "mysql", "mysqld"],
    parameter: "config",
    usual: Object.values(mysqlFiles).map(({ config }) => config),
  },
  "ocf:heartbeat:pgsql": { units: ["postgresql"], parameter: "pgdata", usual: [RPM_DATA] },
  "ocf:heartbeat:postfix": { units: ["postfix"], parameter: "config_dir", usual: ["/etc/postfix"] },
  "ocf:heartbeat:nfsserver": { units: ["nfs-server"] },
};

/** The packages' units that would start the same service as this resource agent. */
export function packagedUnits(type: string, parameters: Parameters, enabled: readonly string[]): string[] {
  const [, version, name] = /^\/etc\/postgresql\/([^/]+)\/([^/]+)\//.exec(parameters.config ?? "") ?? [];
  if (type === "ocf:heartbeat:pgsql" && version) {
    // Debian's `postgresql` starts only the instances whose start.conf says so.
    const instance = `postgresql@${version}-${name}`;
    return enabled.includes(instance) && enabled.includes("postgresql") ? ["postgresql"] : [instance];
  }
  const { units = [], parameter = "", usual = [] } = services[type] ?? {};
  const given = parameters[parameter];
  return given === undefined || usual.includes(given) ? units : [];
}
