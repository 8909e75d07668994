import type { Engine } from "@/features/database-replication/protocol";
import { asAdministrator } from "@/features/database-replication/testing/database-client";
import type { LabHost } from "@/lab/lab";

/** A condition under which the set-up from alpha to bravo must be refused. */
export interface BadInput {
  engine: Engine;
  cause: string;
  sentence: RegExp;
  make(bravo: LabHost): Promise<unknown>;
  /** A script that ends the condition. */
  undo: string;
}

const sh = (host: LabHost, script: string) => host.run(["sh", "-ec", script], { timeoutMs: 120_000 });

export const fillDisk = (host: LabHost, freeKiB: number) =>
  sh(host, `fallocate -l $(($(df --output=avail /var | tail -1) - ${freeKiB}))K /var/filler`);

const inUse = (engine: Engine, client: string): BadInput => ({
  engine,
  cause: "a database that is in use on the other node",
  sentence: /The database on bravo is in use: it contains crm/,
  make: (host) => asAdministrator(host, engine, "create database crm"),
  undo: `${client} 'drop database crm'`,
});

/** A check that the engines share is tried with one of them. */
export const badInputs: BadInput[] = [
  inUse("postgresql", "runuser -u postgres -- psql -c"),
  inUse("mariadb", "mariadb -e"),
  {
    engine: "postgresql",
    cause: "a service that starts at boot",
    sentence: /starts at boot on bravo, but only the cluster may start it/,
    make: (host) => sh(host, "systemctl enable postgresql"),
    undo: "systemctl disable postgresql",
  },
  {
    engine: "postgresql",
    cause: "no room for a copy",
    sentence: /bravo has no room for a copy: it needs \d+ MB and has \d+ MB free/,
    make: (host) => fillDisk(host, 40_000),
    undo: "rm /var/filler",
  },
  {
    engine: "mariadb",
    cause: "a port that is taken",
    sentence: /Another program uses port 3306 on bravo/,
    make: (host) =>
      sh(
        host,
        "systemctl stop mariadb; systemd-run --unit=squatter --socket-property=ListenStream=3306 true",
      ),
    undo: "systemctl stop squatter.socket; systemctl start mariadb",
  },
  {
    engine: "postgresql",
    cause: "a wrong password",
    sentence: /on bravo refuses the local administrator.*password authentication failed/,
    make: (host) =>
      sh(
        host,
        `runuser -u postgres -- sh -c 'umask 77; echo "*:*:*:postgres:wrong" >~postgres/.pgpass'
        sed -i '1i local all postgres scram-sha-256' /etc/postgresql/*/main/pg_hba.conf
        systemctl reload 'postgresql@*'`,
      ),
    undo: "rm ~postgres/.pgpass; sed -i 1d /etc/postgresql/*/main/pg_hba.conf; systemctl reload 'postgresql@*'",
  },
  {
    engine: "mariadb",
    cause: "a wrong password",
    sentence: /on bravo refuses the local administrator.*Access denied/,
    make: (host) => asAdministrator(host, "mariadb", "alter user root@localhost identified by 'other'"),
    undo: "mariadb -pother -e 'alter user root@localhost identified via unix_socket'",
  },
  {
    engine: "postgresql",
    cause: "a firewall that stops the standby halfway through the set-up",
    sentence: /PostgreSQL on bravo reported an error.*timeout/,
    make: (host) =>
      host.run([
        "nft",
        "add table inet wall; add chain inet wall in { type filter hook input priority 0; }; add rule inet wall in tcp sport 5432 drop",
      ]),
    undo: "nft delete table inet wall",
  },
];
