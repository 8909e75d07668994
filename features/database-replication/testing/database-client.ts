import type { Engine } from "@/features/database-replication/protocol";
import type { LabHost } from "@/lab/lab";
import { sqlDialects } from "@/lab/stand/sql-dialects";
import { until } from "@/lab/stand/until";

const BATCH = 2000;

export const asAdministrator = (host: LabHost, engine: Engine, input: string): Promise<string> =>
  host.run(sqlDialects[engine].local, { input });

/** An application on another host. It commits rows one by one, and remembers which were acknowledged. */
export class DatabaseClient {
  /** Row → time of its commit, seconds. Row 0 is older than the replication. */
  readonly acknowledged = new Map<number, number>([[0, 0]]);
  #next = 1;

  constructor(
    readonly engine: Engine,
    readonly name: string,
    readonly address: string,
    readonly readAddress: string,
    private readonly host: LabHost,
  ) {}

  async seed(on: LabHost): Promise<void> {
    await asAdministrator(
      on,
      this.engine,
      `${sqlDialects[this.engine].seed} create table orders (id int primary key); insert into orders values (0);`,
    );
  }

  ask(input: string, address = this.address, from = this.host): Promise<string> {
    return from.run(["timeout", "8", ...sqlDialects[this.engine].remote(address)], { input });
  }

  /** Asks this node's own server, which other machines cannot reach at the node's address. */
  askOn(node: LabHost, input: string): Promise<string> {
    return this.ask(input, node.addresses.public, node);
  }

  /** Whether a commit gets no answer for as long as `ask` waits. */
  commitsWait(): Promise<boolean> {
    return this.ask(`insert into orders values (${this.#next++})`).then(
      () => false,
      (error) => String(error).includes("ended with 124"),
    );
  }

  async writeUntil(isDone: () => boolean): Promise<void> {
    const { remote, now } = sqlDialects[this.engine];
    await until(`the end of writes to ${this.name}`, 400, async () => {
      const input = Array.from({ length: BATCH }, () => this.#next++)
        .map((id) => `insert into orders values (${id}); select ${id}, ${now};\n`)
        .join("");
      await this.host.writeFile(`/tmp/${this.name}.sql`, input);
      const { stdout } = await this.host.exec([
        "sh",
        "-c",
        'exec timeout 3 "$@" <"$0"',
        `/tmp/${this.name}.sql`,
        ...remote(this.address),
      ]);
      for (const [, id, at] of stdout.matchAll(/^(\d+)\t([\d.]+)\n/gm))
        this.acknowledged.set(Number(id), Number(at));
      return isDone();
    });
  }

  write(rows: number): Promise<void> {
    const wanted = this.acknowledged.size + rows;
    return this.writeUntil(() => this.acknowledged.size >= wanted);
  }

  /** Acknowledged rows that the database lacks, and the time that they span. Each is reported once. */
  async takeLoss(): Promise<{ rows: number; seconds: number }> {
    const text = await until(`an answer of ${this.name}`, 120, () => this.ask("select id from orders"));
    const present = new Set(text.trim().split("\n").map(Number));
    const lost = [...this.acknowledged].filter(([id]) => !present.has(id));
    for (const [id] of lost) this.acknowledged.delete(id);
    return { rows: lost.length, seconds: (lost.at(-1)?.[1] ?? 0) - (lost[0]?.[1] ?? 0) };
  }
}
