import { apacheLayouts, versionedPgCtl } from "@/protocol/layouts";

/** Main files of all families. A server has only some of them. */
export const usualFiles = {
  nginx: ["/etc/nginx/nginx.conf"],
  apache: Object.values(apacheLayouts).map(({ configuration }) => configuration),
  mysql: ["/etc/my.cnf", "/etc/mysql/my.cnf"],
  postfix: ["/etc/postfix/main.cf"],
};

/** The units of the packages. */
export const usualUnits = {
  nginx: ["nginx"],
  apache: ["apache2", "httpd"],
  tomcat: ["tomcat", "tomcat9", "tomcat10"],
  postgresql: ["postgresql"],
  mysql: ["mariadb", "mysql", "mysqld"],
  redis: ["redis-server", "redis", "redis@default", "valkey-server", "valkey", "valkey@default"],
  postfix: ["postfix"],
};

export const mysqlServers = [
  "/usr/sbin/mariadbd",
  "/usr/sbin/mysqld",
  "/usr/libexec/mariadbd",
  "/usr/libexec/mysqld",
];

export function postgresFor(file: string): string {
  const version = /^\/etc\/postgresql\/([\d.]+)\//.exec(file)?.[1];
  return version ? `${versionedPgCtl[0]}${version}/bin/postgres` : "postgres";
}

/** The file that includes Apache's list of ports. */
export const apacheMainFiles = (file: string): string[] =>
  /^\/etc\/apache2\/(ports|listen)\.conf$/.test(file) ? usualFiles.apache : [file];
