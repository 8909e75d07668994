import { mariadbPasts } from "@/lab/database-pasts/mariadb";
import { isHarmless, pastScript } from "@/lab/database-pasts/past";
import { postgresqlPasts } from "@/lab/database-pasts/postgresql";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { sqlDialects } from "@/lab/stand/sql-dialects";
import { replicationNetworkOf } from "@/lab/torture/month/cables";
import {
  APPLICATION,
  clusterAt,
  findingsOf,
  type Place,
  type Subject,
  THREE_SERVERS,
} from "@/lab/torture/month/subjects/subject";

const TABLE = "create table entries (id int primary key);";

const engines = {
  postgresql: {
    server: "postgresql",
    mostCopies: Number.POSITIVE_INFINITY,
    client: "postgresql-client",
    traces:
      "grep -rl understudy /etc/postgresql; find /etc/postgresql /var/lib/postgresql -name '*understudy*'",
  },
  mariadb: {
    server: "mariadb-server",
    mostCopies: 2,
    client: "mariadb-client",
    traces: "find /etc/mysql /var/lib/mysql -name '*understudy*'",
  },
} as const;

/** Runs the clients, and never joins the cluster. */
const CLIENT_HOST = "delta";

/** A synchronously replicated database. */
export function databaseSubject(engine: keyof typeof engines): Subject {
  const { server, mostCopies, client, traces } = engines[engine];
  const { local, seed, remote } = sqlDialects[engine];
  const ask = ({ stand, address }: Place, input: string) =>
    stand.lab.host(CLIENT_HOST).exec(["timeout", "4", ...remote(address)], { input });
  const all = engine === "mariadb" ? mariadbPasts : postgresqlPasts;
  const run = (host: LabHost, script: string) =>
    host.run(["sh", "-ec", pastScript(engine, script)], { timeoutMs: 120_000 });
  const givePast = async (host: LabHost, place: "primary" | "both") => {
    for (const past of all) if (isHarmless(past) && past.on === place) await run(host, past.script);
  };
  return {
    pasts: { all, run },
    lab: { servers: 4, packages: { alpha: [server], bravo: [server], charlie: [server] } },
    servers: THREE_SERVERS,
    async prepare(host) {
      await host.resizeDisk(3 * 2 ** 30);
      await installOffered(host, [host.name === CLIENT_HOST ? client : server]);
      if (host.name === CLIENT_HOST) return;
      await host.run(["systemctl", "disable", engine]);
      await host.run(["systemctl", "start", engine], { timeoutMs: 120_000 });
      await givePast(host, "both");
    },
    async create(place, source, isFirst) {
      const { stand, clusterId, address } = place;
      if (isFirst) {
        await source.run(["systemctl", "start", engine], { timeoutMs: 120_000 });
        await source.run(local, { input: `${seed} ${TABLE}` });
        await givePast(source, "primary");
      }
      await stand.client.operate(
        {
          type: "database.create",
          admitClients: true,
          clusterId,
          name: APPLICATION,
          engine,
          address,
          source: source.name,
          network: replicationNetworkOf(await clusterAt(place)),
          // MariaDB has no identifier by which the console would recognise a former copy.
          setAside: !isFirst && engine === "mariadb",
        },
        { seconds: 400 },
      );
    },
    async write(place, entries) {
      const { stdout } = await ask(
        place,
        entries.map((id) => `insert into entries values (${id}); select ${id};\n`).join(""),
      );
      return [...stdout.matchAll(/^(\d+)\n/gm)].map(([, id]) => Number(id));
    },
    async read(place) {
      const { code, stdout, stderr } = await ask(place, "select id from entries");
      if (code !== 0) throw new Error(stderr);
      return stdout.split("\n").filter(Boolean).map(Number);
    },
    mayLoseSeconds: ({ databases }) => databases[0]?.lossSeconds ?? 0,
    choose: (clusterId, resource, node) => ({
      type: "database.promote",
      clusterId,
      resource,
      node,
      acceptLoss: true,
      reason: "recommended",
    }),
    async addCopy(place, node) {
      const [database] = (await clusterAt(place)).databases;
      if (!database || database.copies.filter(({ record }) => record).length >= mostCopies) return null;
      return { type: "database.add-standby", clusterId: place.clusterId, resource: database.name, node };
    },
    leftovers: (host) => findingsOf(host, `${traces}; find /var/lib/understudy-databases -name '*.json'`),
  };
}
