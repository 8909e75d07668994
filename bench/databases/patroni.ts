import { z } from "zod";
import { type Contestant, installPostgres, type Pair, seed, withFirst } from "@/bench/databases/contestant";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";

/** The minimum values in Patroni's manual, "Dynamic Configuration Settings". Seconds. */
const SHORTEST = { ttl: 20, loop_wait: 1, retry_timeout: 3 };
const clusterSchema = z.object({ members: z.array(z.object({ name: z.string(), role: z.string() })) });

const apiOf = (host: LabHost) => `${host.addresses.public}:8008`;
const storeOf = (host: LabHost) => `${host.addresses.private}:2379`;

/** etcd has a host of its own that never fails, so no election of etcd prolongs a failover. */
export async function makePatroni(hosts: Pair, store: LabHost): Promise<Contestant> {
  await startEtcd(store);
  await Promise.all(
    hosts.map(async (host) => {
      await installPostgres(host);
      await installOffered(host, ["patroni", "python3-etcd"]);
      const version = (await host.run(["ls", "/usr/lib/postgresql"])).trim();
      await host.writeFile("/etc/patroni/config.yml", JSON.stringify(settings(host, store, version)));
      await host.run(["systemctl", "enable", "--now", "patroni"]);
    }),
  );
  const ask = async (host: LabHost, path: string, request: RequestInit = {}) => {
    const answer = await fetch(`http://${apiOf(host)}/${path}`, {
      ...request,
      signal: AbortSignal.timeout(60_000),
    });
    if (!answer.ok) throw new Error(`Patroni: ${await answer.text()}`);
    return answer.text();
  };
  const ready = () =>
    until("Patroni has a synchronous standby", 120, async () => {
      const { members } = clusterSchema.parse(JSON.parse(await ask(hosts[0], "cluster")));
      const leader = members.find(({ role }) => role === "leader");
      return leader && members.some(({ role }) => role === "sync_standby") && withFirst(hosts, leader.name);
    });
  await seed((await ready())[0]);
  return {
    hosts,
    address: null,
    ready,
    switchOver: (from, to) =>
      ask(from, "switchover", {
        method: "POST",
        body: JSON.stringify({ leader: from.name, candidate: to.name }),
      }),
    bringBack: (crashed) => crashed.start(),
  };
}

async function startEtcd(host: LabHost): Promise<void> {
  await installOffered(host, ["etcd-server"]);
  const url = `http://${storeOf(host)}`;
  await host.writeFile(
    "/etc/default/etcd",
    `ETCD_LISTEN_CLIENT_URLS=${url}\nETCD_ADVERTISE_CLIENT_URLS=${url}\n`,
  );
  await host.run(["systemctl", "restart", "etcd"]);
}

const settings = (host: LabHost, store: LabHost, version: string) => ({
  scope: "shop",
  name: host.name,
  restapi: { listen: apiOf(host), connect_address: apiOf(host) },
  etcd3: { host: storeOf(store) },
  watchdog: { mode: "off" },
  bootstrap: { dcs: { ...SHORTEST, synchronous_mode: true, postgresql: { use_pg_rewind: true } } },
  postgresql: {
    listen: "0.0.0.0:5432",
    connect_address: `${host.addresses.private}:5432`,
    use_unix_socket: true,
    data_dir: "/var/lib/postgresql/patroni",
    bin_dir: `/usr/lib/postgresql/${version}/bin`,
    parameters: { unix_socket_directories: "/var/run/postgresql" },
    pg_hba: ["local all all peer", "host all,replication all all md5"],
    authentication: {
      superuser: { username: "postgres", password: "bench" },
      replication: { username: "replicator", password: "bench" },
    },
  },
});
