/** A setting or layout that real database servers have. Without `refused` and `shown`, it must survive a crash. */
export interface Past {
  name: string;
  on: "primary" | "standby" | "both";
  /** For {@link pastScript}. The server runs, and has the database `shop`. */
  script: string;
  /** The set-up refuses it with this sentence. */
  refused?: RegExp;
  /** Made while the replication runs, it ends "protected" with this sentence. */
  shown?: RegExp;
  /** A script that ends it, besides restoring the configuration files. */
  undo?: string;
  /** Repair Database cannot end it. */
  byHand?: true;
  /** A client's query after a failover, and its answer. */
  proof?: [query: string, answer: string];
}

const helpers = {
  postgresql: `version=$(ls /etc/postgresql | head -1); etc=/etc/postgresql/$version/main data=/var/lib/postgresql/$version/main
    files="$etc/postgresql.conf $etc/pg_hba.conf $etc/pg_ident.conf $data/postgresql.auto.conf"
    sql() { printf '%s;\\n' "$@" | runuser -u postgres -- psql -XAtq -vON_ERROR_STOP=1 "\${db:-postgres}"; }
    shop() { (db=shop; sql "$@"); }
    reload() { kill -HUP $(head -1 $data/postmaster.pid); }
    system() { sql "alter system set $1"; reload; }
    line() { printf '%s\\n' "$@" >>$etc/postgresql.conf; reload; }`,
  mariadb: `etc=/etc/mysql/mariadb.conf.d data=/var/lib/mysql
    files="/etc/mysql/mariadb.cnf $etc/50-server.cnf $etc/zz-local.cnf"
    sql() { printf '%s;\\n' "$@" | mariadb -BN; }
    shop() { sql 'use shop' "$@"; }
    reload() { :; }
    early() { printf '%s\\n' '[mysqld]' "$@" >>$etc/50-server.cnf; }
    line() { printf '%s\\n' '[mysqld]' "$@" >>$etc/zz-local.cnf; }`,
};

/** `line` adds a setting that the server reads last. `sql` and `shop` run statements as the administrator. */
export const pastScript = (engine: keyof typeof helpers, script: string): string =>
  `${helpers[engine]}\n${script}`;

export const making = ({ script }: Past): string =>
  `touch $files; tar -Pcf /root/before.tar $files\n${script}`;

export const undoing = ({ undo = "" }: Past): string => `tar -Pxf /root/before.tar; reload\n${undo}`;

export const isHarmless = ({ refused, shown }: Past): boolean => !refused && !shown;

/** Standbys come first, so that they are ready for what the primary sends. */
export const placesOf = <Node>({ on }: Past, primary: Node, standbys: Node[]): Node[] => [
  ...(on === "primary" ? [] : standbys),
  ...(on === "standby" ? [] : [primary]),
];

/** The same sentence at the set-up and later. */
export const named = (sentence: RegExp) => ({ refused: sentence, shown: sentence });
