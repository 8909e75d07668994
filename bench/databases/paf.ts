import {
  type Contestant,
  installPostgres,
  type Pair,
  seed,
  sql,
  withFirst,
} from "@/bench/databases/contestant";
import { makeHandMadeCluster, stock } from "@/bench/failover/hand-made-cluster";
import { nvpairs } from "@/bench/nvpairs";
import { installOffered } from "@/lab/install-offered";
import type { Lab, LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

/** PostgreSQL Automatic Failover on a stock cluster. Its replication is asynchronous, so commits never wait. */
export async function makePaf(lab: Lab, hosts: Pair): Promise<Contestant> {
  const [first, second] = hosts;
  const address = groupAddress(lab, 1);
  await Promise.all(hosts.map(installPostgres));
  const version = (await first.run(["ls", "/usr/lib/postgresql"])).trim();
  const folders = {
    bindir: `/usr/lib/postgresql/${version}/bin`,
    pgdata: `/etc/postgresql/${version}/main`,
    datadir: `/var/lib/postgresql/${version}/main`,
    pghost: "/var/run/postgresql",
  };
  for (const host of hosts) {
    await installOffered(host, ["resource-agents-paf"]);
    await configure(host, folders.pgdata, address);
  }
  const copy = async (to: LabHost, from: string) => {
    const asPostgres = (...argv: string[]) => to.run(["runuser", "-u", "postgres", "--", ...argv]);
    await asPostgres("rm", "-r", folders.datadir);
    await asPostgres("pg_basebackup", "-h", from, "-D", folders.datadir, "-c", "fast");
    await asPostgres("touch", `${folders.datadir}/standby.signal`);
  };
  await first.run(["pg_ctlcluster", version, "main", "start"]);
  await seed(first);
  await copy(second, first.addresses.public);
  await first.run(["pg_ctlcluster", version, "main", "stop"]);

  await (await makeHandMadeCluster(lab, hosts, groupAddress(lab, 2), stock)).ready();
  await first.run(["cibadmin", "--delete", "--xml-text", '<group id="Web"/>']);
  await first.run(["cibadmin", "--modify", "--xml-pipe"], { input: configuration(folders, address) });
  // A crashed primary must be rebuilt before it joins.
  for (const host of hosts) await host.run(["systemctl", "disable", "corosync", "pacemaker"]);

  return {
    hosts,
    address,
    ready: () =>
      until("PAF has a standby with a promotion score", 120, async () => {
        const status = await first.run(["crm_mon", "--one-shot", "--show-node-attributes"]);
        const primary = /Promoted: \[ (\w+) \]/.exec(status)?.[1];
        if (!primary || !/master-Shop\s*: 1000/.test(status)) return null;
        const pair = withFirst(hosts, primary);
        return (await sql(pair[0], "select state from pg_stat_replication")) === "streaming" && pair;
      }),
    async bringBack(crashed) {
      await crashed.booted();
      await copy(crashed, address);
      await crashed.run(["systemctl", "start", "corosync", "pacemaker"], { timeoutMs: 60_000 });
    },
  };
}

async function configure(host: LabHost, etc: string, address: string): Promise<void> {
  await host.writeFile(
    `${etc}/conf.d/paf.conf`,
    `listen_addresses = '*'\nwal_keep_size = 128MB\nprimary_conninfo = 'host=${address} application_name=${host.name}'\n`,
  );
  const rules = [
    "local all all peer",
    // A standby must not follow itself.
    ...[address, host.addresses.public].map((own) => `host replication all ${own}/32 reject`),
    "host replication postgres samenet trust",
    "host all all samenet md5",
  ];
  await host.writeFile(`${etc}/pg_hba.conf`, `${rules.join("\n")}\n`);
}

function configuration(folders: Record<string, string>, address: string): string {
  const values = (tag: string, id: string, pairs: Record<string, string>) =>
    `<${tag} id="${id}">${nvpairs(id, pairs)}</${tag}>`;
  const actions = Object.entries({ start: 60, stop: 60, promote: 30, demote: 120, notify: 60 }).map(
    ([name, seconds]) => `<op id="Shop-${name}" name="${name}" interval="0s" timeout="${seconds}s"/>`,
  );
  return `<configuration><resources>
  <clone id="Shops">${values("meta_attributes", "Shops-m", { promotable: "true", notify: "true" })}
    <primitive id="Shop" class="ocf" provider="heartbeat" type="pgsqlms">${values("instance_attributes", "Shop-a", folders)}
      <operations>${actions.join("")}
        <op id="Shop-primary" name="monitor" role="Promoted" interval="15s" timeout="10s"/>
        <op id="Shop-standby" name="monitor" role="Unpromoted" interval="16s" timeout="10s"/></operations></primitive></clone>
  <primitive id="Address" class="ocf" provider="heartbeat" type="IPaddr2">${values("instance_attributes", "Address-a", { ip: address, cidr_netmask: "24" })}
    <operations><op id="Address-m" name="monitor" interval="10s"/></operations></primitive></resources>
  <constraints>
    <rsc_colocation id="with" rsc="Address" with-rsc="Shops" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="up" first="Shops" first-action="promote" then="Address" then-action="start" symmetrical="false"/>
    <rsc_order id="down" first="Shops" first-action="demote" then="Address" then-action="stop" symmetrical="false"/>
  </constraints></configuration>`;
}
