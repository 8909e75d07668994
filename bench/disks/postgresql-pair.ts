import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { makeVolumes } from "@/lab/stand/disk-cluster";

/** Two nodes with PostgreSQL on the replicated disk Data. Both contestants give their resources the same names. */
export interface PostgresqlPair {
  name: string;
  hosts: LabHost[];
  address: string;
}

export const DEVICE = "/dev/lab/data";
export const MOUNT_POINT = "/var/lib/postgresql";
export const SLOW = { timeoutMs: 180_000 };
const FIRST_DATA = "/var/lib/postgresql-first";

export const versionOn = async (host: LabHost): Promise<string> =>
  (await host.run(["ls", "/etc/postgresql"])).trim();

/** Leaves an empty volume, an empty mount point, and a stopped database for {@link copyDatabase}. */
export async function installPostgresql(host: LabHost): Promise<void> {
  await installOffered(host, ["postgresql"]);
  const version = await versionOn(host);
  await host.run(["runuser", "--user=postgres", "--", "psql", "--command=create table ledger (number int)"]);
  await host.run(["systemctl", "disable", "--now", "postgresql", `postgresql@${version}-main`], SLOW);
  await host.writeFile(`/etc/postgresql/${version}/main/conf.d/lab.conf`, "listen_addresses = '*'\n");
  await host.writeFile(
    `/etc/postgresql/${version}/main/pg_hba.conf`,
    "local all all peer\nhost all all samenet trust\n",
  );
  await host.run(["mv", MOUNT_POINT, FIRST_DATA]);
  await host.run(["mkdir", MOUNT_POINT]);
  await makeVolumes(host, { data: 512 });
}

export async function copyDatabase(owner: LabHost): Promise<void> {
  await owner.run(["cp", "--archive", `${FIRST_DATA}/.`, MOUNT_POINT], SLOW);
}
