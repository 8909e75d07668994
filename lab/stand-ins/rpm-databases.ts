import type { Repack } from "@/lab/stand-ins/repack";

const lines = (...each: string[]) => `${each.join("\n")}\n`;
const unit = (user: string, ...service: string[]) =>
  lines(
    ...["[Service]", "Type=notify", `User=${user}`, `Group=${user}`, ...service],
    ...["[Install]", "WantedBy=multi-user.target"],
  );

const postgresqlMoves = {
  "usr/lib/postgresql/15/bin": "usr/bin",
  "usr/lib/postgresql/15/lib": "usr/lib64/pgsql",
  "usr/share/postgresql/15": "usr/share/pgsql",
};

const postgresql: Repack[] = [
  {
    name: "postgresql",
    debian: ["postgresql-client-15"],
    only: "/15/bin/(?!pg_config)",
    moved: postgresqlMoves,
  },
  {
    name: "postgresql-server",
    debian: ["postgresql-15"],
    only: "/postgresql/15/",
    without: "/15/(man|lib/(bitcode|llvmjit))",
    moved: postgresqlMoves,
    // Debian's programs have this folder compiled in, and look for their libraries in ../lib.
    links: {
      "usr/share/postgresql/15": "/usr/share/pgsql",
      ...Object.fromEntries(
        ["plpgsql", "dict_snowball", "libpqwalreceiver"].map((name) => [
          `usr/lib/${name}.so`,
          `/usr/lib64/pgsql/${name}.so`,
        ]),
      ),
    },
    written: {
      "usr/lib/systemd/system/postgresql.service": unit(
        "postgres",
        "Environment=PGDATA=/var/lib/pgsql/data",
        "ExecStart=/usr/bin/postmaster -D $PGDATA",
        "KillMode=mixed",
        "KillSignal=SIGINT",
      ),
      "usr/lib/tmpfiles.d/postgresql.conf": lines(
        "d /run/postgresql 0755 postgres postgres",
        "d /var/lib/pgsql 0700 postgres postgres",
        "d /var/lib/pgsql/data 0700 postgres postgres",
      ),
      "usr/bin/postgresql-setup": lines(
        "#!/bin/sh -e",
        '[ "$*" = --initdb ]',
        "cd /var/lib/pgsql/data",
        "runuser -u postgres -- initdb --auth=ident --locale=C.UTF-8 --pgdata=$PWD",
        "echo 'logging_collector = on' >>postgresql.conf",
      ),
    },
    requires: ["postgresql"],
    account: { user: "postgres", group: "postgres" },
  },
];

const mariadb: Repack[] = [
  {
    name: "mariadb",
    debian: ["mariadb-client", "mariadb-client-core"],
    only: "^usr/bin/(my_print_defaults|resolveip|mysql(admin|dump)?|mariadb(-admin|-dump)?)$",
    written: {
      "etc/my.cnf": lines("[client-server]", "!includedir /etc/my.cnf.d"),
      // EL's clients have this socket compiled in.
      "etc/my.cnf.d/client.cnf": lines("[client]", "socket=/var/lib/mysql/mysql.sock"),
    },
  },
  {
    name: "mariadb-server",
    debian: ["mariadb-server", "mariadb-server-core"],
    only: "^usr/(sbin/|share/mysql/|lib/mysql/plugin/|bin/(my_print_defaults|resolveip|.*[-_](safe|install.db)$))",
    moved: { "usr/sbin": "usr/libexec", "usr/lib/mysql": "usr/lib64/mariadb" },
    links: {
      "usr/sbin/mariadbd": "/usr/libexec/mariadbd",
      "usr/sbin/mysqld": "/usr/libexec/mysqld",
      // Debian's server has this path compiled in.
      "usr/lib/mysql/plugin": "/usr/lib64/mariadb/plugin",
    },
    written: {
      "etc/my.cnf.d/mariadb-server.cnf": lines(
        ...["[mysqld]", "datadir=/var/lib/mysql", "socket=/var/lib/mysql/mysql.sock"],
        ...["log-error=/var/log/mariadb/mariadb.log", "pid-file=/run/mariadb/mariadb.pid"],
      ),
      "usr/lib/systemd/system/mariadb.service": unit(
        "mysql",
        "ExecStartPre=/usr/libexec/mariadb-prepare-db-dir",
        "ExecStart=/usr/libexec/mariadbd --basedir=/usr",
      ),
      "usr/libexec/mariadb-prepare-db-dir": lines(
        "#!/bin/sh",
        "[ -d /var/lib/mysql/mysql ] || mariadb-install-db --rpm --user=mysql --skip-test-db",
      ),
      "usr/lib/tmpfiles.d/mariadb.conf": lines(
        "d /run/mariadb 0755 mysql mysql",
        "d /var/lib/mysql 0755 mysql mysql",
        "d /var/log/mariadb 0750 mysql mysql",
      ),
    },
    requires: ["mariadb"],
    account: { user: "mysql", group: "mysql" },
  },
  { name: "mariadb-backup", debian: ["mariadb-backup"], requires: ["mariadb-server"] },
];

/** Debian's builds in EL's folders. As there, an installation creates no database. */
export const databasesOfEl: Repack[] = [...postgresql, ...mariadb];
