import {
  AGENT_PACKAGE,
  HELPER_FOLDER,
  type Release,
  type Template,
} from "@/features/application-templates/templates/template";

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

const program = (version: string) => `/usr/lib/postgresql/${version}/bin/pg_ctl`;
/** Paths with the version in them, as Debian's packages have them. */
const files = {
  pgdata: (version: string) => `/var/lib/postgresql/${version}/main`,
  config: (version: string) => `/etc/postgresql/${version}/main/postgresql.conf`,
};

function usual(release: Release | undefined) {
  const version = versions[`${release?.id} ${release?.version}`] ?? "15";
  return {
    pgctl: program(version),
    pgdata: files.pgdata(version),
    config: files.config(version),
    psql: check,
    pgport: "5432",
    // Debian's configuration names this directory; the agent then insists on the parameter.
    socketdir: "/var/run/postgresql",
  };
}

/**
 * Without these, the directory and port in postgresql.conf would win. pg_ctl's shell expands the variables, so the options follow
 * later changes of the resource's parameters.
 */
const START_OPTIONS = `-c data_directory=$PGDATA -p \${OCF_RESKEY_pgport:-5432}`;

export const postgresql: Template = {
  name: { en: "PostgreSQL", zh: "PostgreSQL" },
  about: {
    en: "A database, replicated or on a cluster disk.",
    zh: "PostgreSQL 数据库，可复制或存放在群集磁盘上。",
  },
  advice: {
    en: "Debian's PostgreSQL accepts only local clients. On every node, set listen_addresses = '*' and allow your clients in pg_hba.conf.",
    zh: "Debian 的 PostgreSQL 默认只接受本机连接。请在每个节点上设置 listen_addresses = '*'，并在 pg_hba.conf 中允许客户端连接。",
  },
  words: "database sql postgres pgsql 数据库",
  parts: [
    {
      suffix: "Database",
      type: "ocf:heartbeat:pgsql",
      parameters: usual,
      recoversAtStart: true,
      finish: ({ pgctl, start_opt = "" }) => ({
        ...(pgctl && { pgctl: `${control} -- ${pgctl}` }),
        start_opt: `${start_opt} ${START_OPTIONS}`.trim(),
      }),
    },
  ],
  started: { postgresql: "postgresql" },
  programs: { [control]: AGENT_PACKAGE, [check]: AGENT_PACKAGE },
  sameFiles: ["config"],
  data: { parameter: "pgdata", mountPoint: "/var/lib/postgresql", canReplicate: true },
  // The agent itself runs a query. This tells whether clients reach the server at its address.
  checks: [{ port: 5432, portParameter: "pgport" }],
  /** The directories follow the version as long as they are the usual ones. */
  follow(parameters) {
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
  },
};
