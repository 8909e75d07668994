import {
  copyDatabase,
  DEVICE,
  MOUNT_POINT,
  type PostgresqlPair,
  SLOW,
  versionOn,
} from "@/bench/disks/postgresql-pair";
import { makeHandMadeCluster, stock } from "@/bench/failover/hand-made-cluster";
import { nvpairs } from "@/bench/nvpairs";
import type { Lab, LabHost } from "@/lab/lab";

/** The defaults of Corosync, Pacemaker and DRBD. So it has neither a fencing delay nor DRBD's fence handler, which both take time. */
export async function makeHandMadePair(lab: Lab, hosts: LabHost[], address: string): Promise<PostgresqlPair> {
  const [first] = hosts;
  if (!first) throw new Error("a cluster needs hosts");
  await Promise.all([makeDisk(first, hosts), makeHandMadeCluster(lab, hosts, address, stock)]);
  await first.run(["crm_resource", "--wait"], SLOW);
  await first.run(["cibadmin", "--delete", "--xml-text", '<group id="Web"/>']);
  await first.run(["crm_resource", "--wait"], SLOW);
  const input = configuration(address, await versionOn(first));
  await first.run(["cibadmin", "--modify", "--scope", "configuration", "--xml-pipe"], { input });
  return { name: stock.name, hosts, address };
}

async function makeDisk(first: LabHost, hosts: readonly LabHost[]): Promise<void> {
  const file = `resource Data {
  device /dev/drbd0;
  disk ${DEVICE};
  meta-disk internal;
  ${hosts.map(({ name, addresses }) => `on ${name} { address ${addresses.private}:7789; }`).join("\n  ")}
}
`;
  for (const host of hosts) {
    await host.writeFile("/etc/drbd.d/Data.res", file);
    await host.run(["modprobe", "drbd"]);
    await host.run(["drbdadm", "create-md", "--force", "Data"]);
    await host.run(["drbdadm", "up", "Data"]);
  }
  await first.run(["drbdadm", "wait-connect", "Data"], SLOW);
  await first.run(["drbdadm", "new-current-uuid", "--clear-bitmap", "Data"]);
  await first.run(["drbdadm", "primary", "Data"]);
  await first.run(["mkfs.ext4", "-q", "-b", "4096", "/dev/drbd0"], SLOW);
  await first.run(["mount", "/dev/drbd0", MOUNT_POINT]);
  await copyDatabase(first);
  await first.run(["umount", MOUNT_POINT], SLOW);
  for (const host of hosts) await host.run(["drbdadm", "down", "Data"]);
}

function primitive(
  id: string,
  agent: string,
  values: Record<string, string>,
  monitors = ['interval="30s"'],
): string {
  const [provider, type] = agent.split(":");
  return `<primitive id="${id}" class="ocf" provider="${provider}" type="${type}">
    <instance_attributes id="${id}-a">${nvpairs(id, values)}</instance_attributes>
    <operations>${monitors.map((each, i) => `<op id="${id}-m${i}" name="monitor" ${each}/>`).join("")}</operations>
  </primitive>`;
}

function configuration(ip: string, version: string): string {
  const roles = ['interval="29s" role="Promoted"', 'interval="31s" role="Unpromoted"'];
  const database = {
    pgctl: `/usr/lib/postgresql/${version}/bin/pg_ctl`,
    pgdata: `${MOUNT_POINT}/${version}/main`,
    config: `/etc/postgresql/${version}/main/postgresql.conf`,
    socketdir: "/var/run/postgresql",
  };
  return `<configuration>
  <resources>
    <clone id="Data-Copies">
      <meta_attributes id="Data-Copies-m">${nvpairs("Data-Copies", { promotable: "true", notify: "true" })}</meta_attributes>
      ${primitive("Data-Copy", "linbit:drbd", { drbd_resource: "Data" }, roles)}
    </clone>
    <group id="Data">
      ${primitive("Data-Files", "heartbeat:Filesystem", { device: "/dev/drbd0", directory: MOUNT_POINT, fstype: "ext4" })}
      ${primitive("Data-Address", "heartbeat:IPaddr2", { ip, cidr_netmask: "24" })}
      ${primitive("Data-Database", "heartbeat:pgsql", database)}
    </group>
  </resources>
  <constraints>
    <rsc_colocation id="with-disk" rsc="Data" with-rsc="Data-Copies" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="after-disk" first="Data-Copies" first-action="promote" then="Data" then-action="start"/>
  </constraints>
  <op_defaults><meta_attributes id="timeouts">${nvpairs("timeouts", { timeout: "120s" })}</meta_attributes></op_defaults>
</configuration>`;
}
