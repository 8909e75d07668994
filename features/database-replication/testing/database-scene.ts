import { expect } from "vitest";
import type { ReplicatedDatabase } from "@/features/database-replication/protocol";
import { asAdministrator, DatabaseClient } from "@/features/database-replication/testing/database-client";
import { extraPackages, installPackages } from "@/lab/bench-packages";
import type { LabHost } from "@/lab/lab";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

/** Both engines on alpha and bravo, so that each failure tests both. Their clients are on charlie. */
export class DatabaseScene {
  readonly nodes: [LabHost, LabHost];
  readonly clients: [DatabaseClient, DatabaseClient];
  clusterId = "";

  constructor(private readonly stand: Stand) {
    const { lab } = stand;
    this.nodes = [lab.host("alpha"), lab.host("bravo")];
    this.clients = [
      new DatabaseClient(
        "postgresql",
        "Shop",
        groupAddress(lab, 1),
        groupAddress(lab, 2),
        lab.host("charlie"),
      ),
      new DatabaseClient("mariadb", "Blog", groupAddress(lab, 3), groupAddress(lab, 4), lab.host("charlie")),
    ];
  }

  async install(): Promise<void> {
    await Promise.all(
      this.stand.lab.hosts.map(async (host) => {
        await host.resizeDisk(3 * 2 ** 30);
        for (const name of host.name === "charlie"
          ? ["postgresql-client", "mariadb-client"]
          : ["postgresql", "mariadb-server"])
          await installPackages(host, await extraPackages([name], console.log));
      }),
    );
    await this.onNodes(["systemctl", "start", "postgresql", "mariadb"]);
    await this.each((client) => client.seed(this.nodes[0]));
    this.clusterId = (await makeCluster(this.stand, { name: "databases", hosts: ["alpha", "bravo"] })).id;
  }

  each<T>(work: (client: DatabaseClient) => Promise<T>): Promise<T[]> {
    return Promise.all(this.clients.map(work));
  }

  onNodes(argv: string[]): Promise<string[]> {
    return Promise.all(this.nodes.map((node) => node.run(argv, { timeoutMs: 60_000 })));
  }

  /** Waits until the console shows this of both databases. */
  shown(
    state: ReplicatedDatabase["state"],
    also: (database: ReplicatedDatabase) => boolean = () => true,
  ): Promise<ReplicatedDatabase[]> {
    return this.stand.client.waitForState(`both databases ${state}`, 120, ({ clusters }) => {
      const found = clusters[this.clusterId]?.databases.filter((each) => each.state === state && also(each));
      return found?.length === 2 ? found : undefined;
    });
  }

  /** Waits until one node is the primary of both and the other may take over. Asks the nodes, not the console. */
  settled(): Promise<{ primary: LabHost; standby: LabHost }> {
    return until("a primary and a standby", 180, async () => {
      const status = await this.nodes[0].run(["sh", "-c", "sleep 0.5; crm_mon --output-as=xml"]);
      const [primary, standby] = ["primary", "standby"].map((role) =>
        this.nodes.find(
          ({ name }) =>
            new RegExp(`<node name="${name}">([^]*?)</node>`).exec(status)?.[1]?.split(`value="${role}"`)
              .length === 3,
        ),
      );
      if (!primary || !standby) return null;
      expect(
        await asAdministrator(standby, "postgresql", "select status from pg_stat_wal_receiver"),
      ).toContain("streaming");
      expect(await asAdministrator(standby, "mariadb", "show status like 'Slave_running'")).toContain("ON");
      return { primary, standby };
    });
  }

  /** Runs a failure while both clients write, after at least this many rows each. */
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

  async expectNoLoss(): Promise<void> {
    expect(await this.each(async (client) => (await client.takeLoss()).rows)).toEqual([0, 0]);
  }

  async expectEqualCopies(): Promise<void> {
    const sum = "select count(*), sum(id) from orders";
    await this.each((client) =>
      until(`equal copies of ${client.name}`, 60, async () => {
        const [one, other] = await Promise.all(
          this.nodes.map(({ addresses }) => client.ask(sum, addresses.public)),
        );
        return one === other;
      }),
    );
  }
}
