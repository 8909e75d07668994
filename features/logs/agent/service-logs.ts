import { apacheChecker } from "@/agent/distribution/apache";
import type { LoggedResource } from "@/features/logs/protocol";
import { plainTypeOf } from "@/protocol/unit-resource";

/** Where a service writes what it has to say, and how it checks its own configuration. */
export interface ServiceLogs {
  units: string[];
  files: string[];
  /** Changes nothing. null: it has none. */
  check: readonly [program: string, ...args: string[]] | null;
}

interface Service {
  /** Names of its resource agents and systemd units. */
  names: readonly string[];
  files: readonly string[];
  check?: (parameters: Record<string, string>) => readonly [string, ...string[]];
}

const absolute = (path: string | undefined, otherwise: string) =>
  path?.startsWith("/") === true ? path : otherwise;

/** The files are those of all families. A server has only some of them. */
const services: readonly Service[] = [
  {
    names: ["nginx"],
    files: ["/var/log/nginx/error.log"],
    check: ({ httpd, configfile }) => [
      ...([absolute(httpd, "nginx"), "-t"] as const),
      ...["-c", absolute(configfile, "/etc/nginx/nginx.conf")],
    ],
  },
  {
    names: ["apache", "apache2", "httpd"],
    files: ["/var/log/apache2/error.log", "/var/log/httpd/error_log", "/var/log/apache2/error_log"],
    check: ({ configfile }) => [
      apacheChecker(),
      "-t",
      ...(configfile?.startsWith("/") ? ["-f", configfile] : []),
    ],
  },
  {
    names: ["haproxy"],
    files: ["/var/log/haproxy.log"],
    check: ({ conffile }) => ["haproxy", "-c", "-f", absolute(conffile, "/etc/haproxy/haproxy.cfg")],
  },
  {
    names: ["mysql", "mariadb", "mysqld"],
    files: [
      "/var/log/mysql/error.log",
      "/var/log/mysqld.log",
      "/var/log/mysql/mysqld.log",
      "/var/log/mariadb/mariadb.log",
    ],
  },
  { names: ["named", "bind9"], files: [], check: () => ["named-checkconf"] },
  { names: ["smb", "smbd", "samba"], files: ["/var/log/samba/log.smbd"], check: () => ["testparm", "-s"] },
];

/** Parameters by which resource agents name the log of their service: pgsql `logfile`, mysql `log`, postfix none. */
const logParameters = ["logfile", "log", "errorlogfile", "error_log", "log_file"];

export function logsOfService(resource: LoggedResource): ServiceLogs {
  const { parameters } = resource;
  const type = plainTypeOf(resource);
  const name = type.split(":").at(-1) ?? "";
  const service = services.find(({ names }) => names.includes(name.replace(/@.*$/, "")));
  const named = logParameters.flatMap((parameter) => parameters[parameter] ?? []);
  const isUnit = type.startsWith("systemd:") || type.startsWith("service:") || type.startsWith("lsb:");
  return {
    units: isUnit ? [`${name}.service`] : (service?.names.map((each) => `${each}.service`) ?? []),
    files: [...new Set([...named, ...(service?.files ?? [])])],
    check: service?.check?.(parameters) ?? null,
  };
}
