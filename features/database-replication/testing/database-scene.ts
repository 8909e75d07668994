import { expect } from "vitest";
import { type Engine, engineSchema, type ReplicatedDatabase } from "@/features/database-replication/protocol";
import { asAdministrator, DatabaseClient } from "@/features/database-replication/testing/database-client";
import type { LabHost } from "@/lab/lab";
import type { LabOptions } from "@/lab/open-lab";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

/** `DATABASE_ENGINE=postgresql` or `mariadb` tests one engine alone. */
export const engines: Engine[] = process.env.DATABASE_ENGINE
  ? [engineSchema.parse(process.env.DATABASE_ENGINE)]
  : engineSchema.options;

const facts = {
  postgresql: {
    name: "Shop",
    packages: { server: "postgresql", client: "postgresql-client" },
    streams: ["select status from pg_stat_wal_receiver", "streaming"],
    accounts: "select rolname from pg_roles",
  },
  mariadb: {
    name: "Blog",
    packages: { server: "mariadb-server", client: "mariadb-client" },
    streams: ["show status like 'Slave_running'", "ON"],
    accounts: "select user from mysql.user",
  },
} as const;

const servers = engines.map((engine) => facts[engine].packages.server);

/** The lab for {@link DatabaseScene.install}. */
export const databaseLab = {
  servers: 3,
  packages: {
    alpha: servers,
    bravo: servers,
    charlie: engines.map((engine) => facts[engine].packages.client),
  },
} satisfies LabOptions;

/** The request that replicates the client's database from alpha. */
export const creationOf = ({ name, engine, address }: DatabaseClient, clusterId: string) =>
  ({
    type: "database.create",
    admitClients: true,
    clusterId,
    name,
    engine,
    address,
    source: "alpha",
    network: "private",
  }) as const;

/** The engines on alpha and bravo, so that each failure tests all of them. Their clients are on charlie. */
export class DatabaseScene {
  readonly nodes: [LabHost, LabHost];
  readonly clients: DatabaseClient[];
  clusterId = "";

  constructor(private readonly stand: Stand) {
    const { lab } = stand;
    this.nodes = [lab.host("alpha"), lab.host("bravo")];
    this.clients = engines.map(
      (engine, index) =>
        new DatabaseClient(
          engine,
          facts[engine].name,
          groupAddress(lab, 2 * index + 1),
          groupAddress(lab, 2 * index + 2),
          lab.host("charlie"),
        ),
    );
  }

  async install(): Promise<void> {
    for (const node of this.nodes) await node.resizeDisk(3 * 2 ** 30);
    await this.onNodes(["systemctl", "disable", ...engines]);
    await this.onNodes(["systemctl", "start", ...engines]);
    await this.each((client) => client.seed(this.nodes[0]));
    this.clusterId = (await makeCluster(this.stand, { name: "databases", hosts: ["alpha", "bravo"] })).id;
  }

  /** With alpha as the first primary. */
  async setUp(options: { setAside?: boolean; install?: boolean } = {}): Promise<void> {
    for (const client of this.clients)
      await this.stand.client.operate(
        { ...creationOf(client, this.clusterId), readAddress: client.readAddress, ...options },
        { seconds: 300 },
      );
  }

  /** Runs SQL in the clients' database on a node, whose service may be an ordinary one. */
  askOn(node: LabHost, engine: Engine, sql: string): Promise<string> {
    return asAdministrator(node, engine, `${engine === "mariadb" ? "use shop;" : "\\c shop"}\n${sql}`);
  }

  clientOf(engine: Engine): DatabaseClient {
    const client = this.clients.find((each) => each.engine === engine);
    if (!client) throw new Error(`${engine} is not installed`);
    return client;
  }

  each<T>(work: (client: DatabaseClient) => Promise<T>): Promise<T[]> {
    return Promise.all(this.clients.map(work));
  }

  onNodes(argv: string[]): Promise<string[]> {
    return Promise.all(this.nodes.map((node) => node.run(argv, { timeoutMs: 60_000 })));
  }

  /** Waits until the console shows this of all databases. */
  shown(
    state: ReplicatedDatabase["state"],
    also: (database: ReplicatedDatabase) => boolean = () => true,
  ): Promise<ReplicatedDatabase[]> {
    return this.stand.client.waitForState(`the databases ${state}`, 120, ({ clusters }) => {
      const found = clusters[this.clusterId]?.databases.filter((each) => each.state === state && also(each));
      return found?.length === engines.length ? found : undefined;
    });
  }

  /** Waits until one node is the primary of all and the other may take over. Asks the nodes, not the console. */
  settled(wanted?: LabHost): Promise<{ primary: LabHost; standby: LabHost }> {
    let status = "";
    const what = () => `a primary and a standby in ${status}`;
    return until(what, 180, async () => {
      status = await this.nodes[0].run(["sh", "-c", "sleep 0.5; crm_mon --output-as=xml"]);
      const [primary, standby] = ["primary", "standby"].map((role) =>
        this.nodes.find(
          ({ name }) =>
            new RegExp(`<node name="${name}">([^]*?)</node>`).exec(status)?.[1]?.split(`value="${role}"`)
              .length ===
            engines.length + 1,
        ),
      );
      if (!primary || !standby || (wanted && primary !== wanted)) return null;
      for (const engine of engines) {
        const [question, answer] = facts[engine].streams;
        expect(await asAdministrator(standby, engine, question)).toContain(answer);
      }
      return { primary, standby };
    });
  }

  /** Runs a failure while all clients write, after at least this many rows each. */
  async underLoad(rows: number, failure: () => Promise<unknown>): Promise<void> {
    await this.each((client) => client.write(rows));
    let isDone = false;
    const writing = this.each((client) => client.writeUntil(() => isDone));
    try {
      await this.each(async (client) => {
        const last = () => client.ask("select max(id) from orders");
        const before = await last();
        await until("writes", 60, async () => (await last()) !== before);
      });
      await failure();
    } finally {
      isDone = true;
      await writing;
    }
  }

  /** The resource agent on this node does nothing during `work`, because it waits for its lock. */
  async holdMonitors(node: LabHost, work: () => Promise<unknown>): Promise<void> {
    const locks = engines.flatMap((engine) => ["flock", `/run/understudy-databases/${engine}.lock`]);
    await node.run(["systemd-run", "--collect", "--unit=hold", ...locks, "sleep", "infinity"]);
    await work().finally(() => node.run(["systemctl", "stop", "hold"]));
  }

  async expectNoLoss(): Promise<void> {
    await this.each(async (client) => expect((await client.takeLoss()).rows, client.name).toBe(0));
  }

  /** No file, account or resource of a replication is left. The databases must be running. */
  async expectNoTraces(): Promise<void> {
    const files = "grep -rli understudy /etc/postgresql /etc/mysql; ls /var/lib/understudy-databases; true";
    expect((await this.onNodes(["sh", "-c", files])).join("").trim()).toBe("");
    for (const node of this.nodes)
      for (const engine of engines)
        expect(await asAdministrator(node, engine, facts[engine].accounts)).not.toContain("understudy");
    const configuration = await this.nodes[0].run(["cibadmin", "--query", "--scope", "configuration"]);
    expect(configuration).not.toMatch(/Shop|Blog/);
  }

  async expectEqualCopies(): Promise<void> {
    const sum = "select count(*), sum(id) from orders";
    await this.each((client) =>
      until(`equal copies of ${client.name}`, 60, async () => {
        const [one, other] = await Promise.all(this.nodes.map((node) => client.askOn(node, sum)));
        return one === other;
      }),
    );
  }
}
