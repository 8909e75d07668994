/** Apache's unit in each family, and the configuration file with which it starts. */
export const apacheLayouts = {
  debian: { unit: "apache2", configuration: "/etc/apache2/apache2.conf" },
  el: { unit: "httpd", configuration: "/etc/httpd/conf/httpd.conf" },
  suse: { unit: "apache2", configuration: "/etc/apache2/httpd.conf" },
} as const;

/** Configuration file → the systemd units that start with it, in any family. */
export const usualUnits: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ...Object.values(apacheLayouts).map(({ unit, configuration }) => [configuration, [unit]] as const),
  ["/etc/nginx/nginx.conf", ["nginx"]],
  ["/etc/redis/redis.conf", ["redis-server", "redis"]],
  ["/etc/redis.conf", ["redis"]],
]);

/** What stands before and after the version in the path of pg_ctl. Only Debian's and Ubuntu's paths have one. */
export const versionedPgCtl = ["/usr/lib/postgresql/", "/bin/pg_ctl"] as const;
export const PLAIN_PG_CTL = "/usr/bin/pg_ctl";
