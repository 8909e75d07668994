import type { System } from "@/features/application-templates/templates/system";
import type {
  CommandCheck,
  Parameters,
  Part,
  Template,
  TemplateFor,
  Texts,
} from "@/features/application-templates/templates/template";

const datadir = "/var/lib/mysql";

/** For both servers. The resource agent overrides the configured socket, so it gets the one at which local clients look. */
export const mysqlFiles = {
  debian: { datadir, config: "/etc/mysql/my.cnf" },
  el: { datadir, config: "/etc/my.cnf", socket: `${datadir}/mysql.sock` },
  suse: { datadir, config: "/etc/my.cnf", socket: "/run/mysql/mysql.sock" },
} as const;

export const firstStartAdvice = (unit: string): Texts => ({
  en: `The package creates no database. For a new one, start and stop the service ${unit} once. On every node, check that bind-address admits your clients.`,
  zh: `软件包不会创建数据库。如需新建，请启动一次 ${unit} 服务再将其停止。请在每个节点上确认 bind-address 允许客户端连接。`,
});

/**
 * It counts as an answer if the server refuses the user, so no password is needed. Connections without a sign-in would
 * make the server block this node (max_connect_errors). By default the client waits 12 hours for a hung server.
 */
export const pingCheck = (program: string): CommandCheck => ({
  command: () => `${program} --silent --connect-timeout=5 ping`,
  port: 3306,
});

const partsWith = (parameters: Parameters): Part[] => [
  { suffix: "Database", type: "ocf:heartbeat:mysql", parameters, recoversAtStart: true },
];

const layoutsOf = ({
  major,
}: System): Record<System["family"], Pick<Template, "parts" | "started" | "advice" | "refusal">> => ({
  debian: {
    parts: partsWith(mysqlFiles.debian),
    started: { mysql: "mysql-server" },
    advice: {
      en: "Debian has no MySQL package, and this template is untested. Install MySQL from Oracle, or choose MariaDB.",
      zh: "Debian 不提供 MySQL 软件包，此模板未经测试。请安装 Oracle 提供的 MySQL，或改用 MariaDB。",
    },
  },
  el: {
    // EL's server package has no mysqld_safe.
    parts: partsWith({ ...mysqlFiles.el, binary: "/usr/sbin/mysqld", pid: "/run/mysqld/mysqld.pid" }),
    started: { mysqld: major === 10 ? "mysql8.4-server" : "mysql-server" },
    advice: firstStartAdvice("mysqld"),
  },
  suse: {
    parts: [],
    refusal: {
      en: "On SUSE, the service mysql is MariaDB. Choose MariaDB.",
      zh: "SUSE 上的 mysql 服务就是 MariaDB。请选择 MariaDB。",
    },
  },
});

export const mysql: TemplateFor = (system) => ({
  name: { en: "MySQL", zh: "MySQL" },
  about: {
    en: "Oracle's MySQL on a disk that moves with it.",
    zh: "Oracle 的 MySQL 数据库，其磁盘随之移动。",
  },
  words: "database sql 数据库",
  ...layoutsOf(system)[system.family],
  listens: "mysql",
  sameFiles: ["config"],
  data: { parameter: "datadir", mountPoint: "/var/lib/mysql" },
  checks: [pingCheck("/usr/bin/mysqladmin")],
});
