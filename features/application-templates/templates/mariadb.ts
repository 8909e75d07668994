import { mysqlFiles, pingCheck } from "@/features/application-templates/templates/mysql";
import type { Template } from "@/features/application-templates/templates/template";

export const mariadb: Template = {
  name: { en: "MariaDB", zh: "MariaDB" },
  about: {
    en: "A database that MySQL clients can use, replicated or on a cluster disk.",
    zh: "兼容 MySQL 客户端的数据库，可复制或存放在群集磁盘上。",
  },
  advice: {
    en: "Debian's MariaDB accepts only local clients. On every node, set bind-address = 0.0.0.0.",
    zh: "Debian 的 MariaDB 默认只接受本机连接。请在每个节点上设置 bind-address = 0.0.0.0。",
  },
  words: "database sql mysql 数据库",
  parts: [
    {
      suffix: "Database",
      // The resource agent `mariadb` is only for replication.
      type: "ocf:heartbeat:mysql",
      recoversAtStart: true,
      parameters: {
        ...mysqlFiles,
        binary: "/usr/bin/mariadbd-safe",
        client_binary: "/usr/bin/mariadb",
        // The agent's default is in a directory that Debian's package does not create.
        log: "/var/lib/mysql/error.log",
      },
    },
  ],
  started: { mariadb: "mariadb-server" },
  sameFiles: ["config"],
  data: { parameter: "datadir", mountPoint: "/var/lib/mysql", canReplicate: true },
  checks: [pingCheck("/usr/bin/mariadb-admin")],
};
