import {
  AGENT_PACKAGE,
  HELPER_FOLDER,
  type Parameters,
  type TemplateFor,
} from "@/features/application-templates/templates/template";
import { PLAIN_PG_CTL, versionedPgCtl } from "@/protocol/layouts";

/** Version of each release's own packages. */
const versions: Readonly<Record<string, string>> = {
  "debian 11": "13",
  "debian 12": "15",
  "debian 13": "17",
  "ubuntu 22.04": "14",
  "ubuntu 24.04": "16",
};

const control = `${HELPER_FOLDER}/postgresql-control`;
const check = `${HELPER_FOLDER}/postgresql-check`;

const program = (version: string) => versionedPgCtl.join(version);
/** Paths with the version in them, as Debian's packages have them. */
const files = {
  pgdata: (version: string) => `/var/lib/postgresql/${version}/main`,
  config: (version: string) => `/etc/postgresql/${version}/main/postgresql.conf`,
};

/** The directories follow the version as long as they are the usual ones. */
function followVersion(parameters: Parameters): Parameters {
  const version = /^\/usr\/lib\/postgresql\/([^/]+)\/bin\/pg_ctl$/.exec(parameters.pgctl ?? "")?.[1];
  if (!version) return parameters;
  const followed = Object.entries(files).flatMap(([parameter, path]) => {
    const [before = "", after = ""] = path("\n").split("\n");
    const value = parameters[parameter] ?? "";
    const is = value.startsWith(before) && value.endsWith(after);
    const inside = value.slice(before.length, value.length - after.length);
    return is && inside !== "" && !inside.includes("/") ? [[parameter, path(version)]] : [];
  });
  return { ...parameters, ...Object.fromEntries(followed) };
}

const configurationIn = (pgdata = "") => `${pgdata}/postgresql.conf`;

/** A configuration file inside the data directory moves with it. */
const followData = (parameters: Parameters, before: Parameters = {}): Parameters =>
  parameters.config === configurationIn(before.pgdata)
    ? { ...parameters, config: configurationIn(parameters.pgdata) }
    : parameters;

const ofDebian = (version = "15") => ({
  name: "postgresql",
  mountPoint: "/var/lib/postgresql",
  paths: { pgctl: program(version), pgdata: files.pgdata(version), config: files.config(version) },
  follow: followVersion,
  advice: {
    en: "Debian's PostgreSQL accepts only local clients. On every node, allow your clients in pg_hba.conf.",
    zh: "Debian 的 PostgreSQL 默认只接受本机连接。请在每个节点的 pg_hba.conf 中允许客户端连接。",
  },
});

export const RPM_DATA = "/var/lib/pgsql/data";

/** `create` is the command that creates a database. */
const ofRpm = (create: string) => ({
  name: "postgresql-server",
  mountPoint: "/var/lib/pgsql",
  paths: { pgctl: PLAIN_PG_CTL, pgdata: RPM_DATA, config: configurationIn(RPM_DATA) },
  follow: followData,
  advice: {
    en: `The package creates no database. For a new one, run “${create}”. In its data directory, set listen_addresses = '*' and allow your clients in pg_hba.conf.`,
    zh: `软件包不会创建数据库。如需新建，请运行“${create}”。请在数据目录中设置 listen_addresses = '*'，并在 pg_hba.conf 中允许客户端连接。`,
  },
});

/**
 * Without these, the directory and port in postgresql.conf would win. pg_ctl's shell expands the variables, so the options follow
 * later changes of the resource's parameters.
 */
const START_OPTIONS = `-c data_directory=$PGDATA -p \${OCF_RESKEY_pgport:-5432}`;

export const postgresql: TemplateFor = ({ family, release }) => {
  const { name, mountPoint, paths, follow, advice } = {
    debian: ofDebian(versions[release]),
    el: ofRpm("postgresql-setup --initdb"),
    suse: ofRpm("systemctl start postgresql; systemctl stop postgresql"),
  }[family];
  return {
    name: { en: "PostgreSQL", zh: "PostgreSQL" },
    about: {
      en: "A database, replicated or on a cluster disk.",
      zh: "PostgreSQL 数据库，可复制或存放在群集磁盘上。",
    },
    advice,
    words: "database sql postgres pgsql 数据库",
    parts: [
      {
        suffix: "Database",
        type: "ocf:heartbeat:pgsql",
        // Debian's configuration names the socket's directory; the agent then insists on the parameter.
        parameters: { ...paths, psql: check, pgport: "5432", socketdir: "/var/run/postgresql" },
        recoversAtStart: true,
        finish: ({ pgctl, start_opt = "" }) => ({
          ...(pgctl && { pgctl: `${control} -- ${pgctl}` }),
          start_opt: `${start_opt} ${START_OPTIONS}`.trim(),
        }),
      },
    ],
    started: { postgresql: name },
    programs: { [control]: AGENT_PACKAGE, [check]: AGENT_PACKAGE },
    listens: "postgresql",
    sameFiles: ["config"],
    data: { parameter: "pgdata", mountPoint, canReplicate: true },
    // The agent itself runs a query. This tells whether clients reach the server at its address.
    checks: [{ port: 5432, portParameter: "pgport" }],
    follow,
  };
};
