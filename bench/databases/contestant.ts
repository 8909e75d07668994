import { asAdministrator } from "@/features/database-replication/testing/database-client";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { sqlDialects } from "@/lab/stand/sql-dialects";

export type Pair = [LabHost, LabHost];

/** One way of keeping PostgreSQL available on two lab hosts. */
export interface Contestant {
  readonly hosts: Pair;
  /** The primary's virtual IP address. null: clients try both hosts. */
  readonly address: string | null;
  /** Waits until the standby may take over. Returns the primary and the standby. */
  ready(): Promise<Pair>;
  switchOver?(from: LabHost, to: LabHost): Promise<unknown>;
  /** What an administrator must do to make a crashed primary a standby. */
  bringBack?(crashed: LabHost): Promise<unknown>;
}

/** Leaves Debian's instance stopped and disabled. */
export async function installPostgres(host: LabHost): Promise<void> {
  await host.resizeDisk(3 * 2 ** 30);
  await installOffered(host, ["postgresql"]);
  await host.run(["systemctl", "disable", "--now", "postgresql"]);
}

export const sql = async (host: LabHost, text: string): Promise<string> =>
  (await asAdministrator(host, "postgresql", text)).trim();

/** With SCRAM, the clients' attempts during an outage would take processor time from the hosts. */
export const seed = (host: LabHost): Promise<string> =>
  sql(
    host,
    `set password_encryption = md5; ${sqlDialects.postgresql.seed} create table orders (id uuid primary key);`,
  );

export const withFirst = ([one, other]: Pair, name: string): Pair =>
  one.name === name ? [one, other] : [other, one];
