import { setTimeout as pause } from "node:timers/promises";
import { Client } from "pg";
import { until } from "@/lab/stand/until";

const WRITE_EVERY_MS = 20;
const RETRY_MS = 100;
/** Shorter than any failover, so that the client's own waiting is not measured. */
const TIMEOUT_MS = 1000;

/** Inserts numbers into PostgreSQL from outside the cluster, and remembers those that were acknowledged. */
export class LedgerClient {
  readonly #writes: { number: number; sentAt: number; acknowledgedAt: number }[] = [];
  #next = 1;

  constructor(private readonly address: string) {}

  get acknowledged(): number {
    return this.#writes.length;
  }

  /** Writes, and reconnects after every error, until `work` has ended. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    let isDone = false;
    const write = async (client: Client) => {
      while (!isDone) {
        const [number, sentAt] = [this.#next++, Date.now()];
        await client.query("insert into ledger values ($1)", [number]);
        this.#writes.push({ number, sentAt, acknowledgedAt: Date.now() });
        await pause(WRITE_EVERY_MS);
      }
    };
    const retry = async () => {
      while (!isDone) await this.#connected(TIMEOUT_MS, write).catch(() => pause(RETRY_MS));
    };
    const writing = retry();
    try {
      return await work();
    } finally {
      isDone = true;
      await writing;
    }
  }

  /** Waits for `count` writes that are sent from now on. Returns when the last was acknowledged, in ms since the epoch. */
  waitForWrites(count: number): Promise<number> {
    const now = Date.now();
    return until(
      `${this.address} acknowledges writes`,
      120,
      async () => this.#writes.filter(({ sentAt }) => sentAt > now)[count - 1]?.acknowledgedAt,
    );
  }

  async countLost(): Promise<number> {
    const { rows } = await this.#connected(30_000, (client) =>
      client.query<{ number: number }>("select number from ledger"),
    );
    const present = new Set(rows.map(({ number }) => number));
    return this.#writes.filter(({ number }) => !present.has(number)).length;
  }

  async #connected<T>(timeoutMs: number, work: (client: Client) => Promise<T>): Promise<T> {
    const client = new Client({
      host: this.address,
      port: 5432,
      user: "postgres",
      database: "postgres",
      connectionTimeoutMillis: timeoutMs,
      query_timeout: timeoutMs,
    });
    // The next query fails too.
    client.on("error", () => {});
    try {
      await client.connect();
      return await work(client);
    } finally {
      // A crashed server never confirms an orderly end.
      client.connection.stream.destroy();
    }
  }
}
