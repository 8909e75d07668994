import { firstStartAdvice, mysqlFiles, pingCheck } from "@/features/application-templates/templates/mysql";
import type { TemplateFor } from "@/features/application-templates/templates/template";

const programs = { binary: "/usr/bin/mariadbd-safe", client_binary: "/usr/bin/mariadb" };

const layouts = {
  debian: {
    name: "mariadb-server",
    // The agent's default log is in a directory that Debian's package does not create.
    parameters: { ...programs, log: "/var/lib/mysql/error.log" },
    admin: "/usr/bin/mariadb-admin",
    advice: undefined,
  },
  // MariaDB 10.3 of EL 8 has only the programs' old names.
  el: {
    name: "mariadb-server",
    parameters: {
      binary: "/usr/bin/mysqld_safe",
      log: "/var/log/mariadb/mariadb.log",
      pid: "/run/mariadb/mariadb.pid",
    },
    admin: "/usr/bin/mysqladmin",
    advice: firstStartAdvice("mariadb"),
  },
  suse: {
    name: "mariadb",
    parameters: { ...programs, log: "/var/log/mysql/mysqld.log", pid: "/run/mysql/mysqld.pid" },
    admin: "/usr/bin/mariadb-admin",
    advice: firstStartAdvice("mariadb"),
  },
};

export const mariadb: TemplateFor = ({ family }) => ({
  name: { en: "MariaDB", zh: "MariaDB" },
  about: {
    en: "A database that MySQL clients can use, replicated or on a cluster disk.",
    zh: "兼容 MySQL 客户端的数据库，可复制或存放在群集磁盘上。",
  },
  advice: layouts[family].advice,
  words: "database sql mysql 数据库",
  parts: [
    {
      suffix: "Database",
      // The resource agent `mariadb` is only for replication.
      type: "ocf:heartbeat:mysql",
      recoversAtStart: true,
      parameters: { ...mysqlFiles[family], ...layouts[family].parameters },
    },
  ],
  started: { mariadb: layouts[family].name },
  listens: "mysql",
  sameFiles: ["config"],
  data: { parameter: "datadir", mountPoint: "/var/lib/mysql", canReplicate: true },
  checks: [pingCheck(layouts[family].admin)],
});
