import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import pg from "pg";

const RETRY_MS = 50;
const POOL_SIZE = 4;
const POOL_TIMEOUT_MS = 15_000;
const READ_ONLY = "25006";

function openPool(host: string, limits: pg.PoolConfig): pg.Pool {
  const pool = new pg.Pool({ host, user: "shop", password: "shop", database: "shop", ...limits });
  // A lost connection fails its query too.
  return pool.on("error", () => {}).on("connect", (client) => client.on("error", () => {}));
}

/** Commits rows, and records when each was acknowledged. */
export class Writer {
  readonly acknowledged: { id: string; beganAt: number; at: number }[] = [];

  hasWrittenSince(instant: number): boolean {
    return this.acknowledged.some(({ beganAt }) => beganAt > instant);
  }

  longestPauseMs(since: number): number {
    const pauses = this.acknowledged.map(({ at }, index, all) =>
      at > since ? at - (all[index - 1]?.at ?? since) : 0,
    );
    return Math.round(Math.max(...pauses));
  }

  async write(pool: pg.Pool, seconds: number): Promise<void> {
    const row = { id: randomUUID(), beganAt: performance.now() };
    const client = await pool.connect().catch(() => null);
    await client?.query("insert into orders select $1 from pg_sleep($2)", [row.id, seconds]).then(
      () => {
        this.acknowledged.push({ ...row, at: performance.now() });
        client.release();
      },
      (error) => client.release(error.code !== READ_ONLY),
    );
  }
}

export interface Client {
  writers: Writer[];
  end(): Promise<unknown>;
}

/** Starts a write at every address every 50 ms, without waiting for earlier ones. No timeout prolongs its pause. */
export function impatientClient(addresses: string[]): Client {
  const writer = new Writer();
  const pools = addresses.map((host) =>
    openPool(host, { max: 50, connectionTimeoutMillis: 900, query_timeout: 900 }),
  );
  const timer = setInterval(() => {
    for (const pool of pools) void writer.write(pool, 0);
  }, RETRY_MS);
  return {
    writers: [writer],
    end() {
      clearInterval(timer);
      return Promise.all(pools.map((pool) => pool.end()));
    },
  };
}

/** Its workers spend most of their time waiting for an answer. TCP then has nothing to retransmit, and notices no failure. */
export function pooledClient(address: string): Client {
  const pool = openPool(address, {
    max: POOL_SIZE,
    connectionTimeoutMillis: POOL_TIMEOUT_MS,
    query_timeout: POOL_TIMEOUT_MS,
  });
  const writers = Array.from({ length: POOL_SIZE }, () => new Writer());
  const working = writers.map(async (writer, index) => {
    await pause(index * RETRY_MS);
    while (!pool.ending) await Promise.all([writer.write(pool, 0.2), pause(RETRY_MS)]);
  });
  return { writers, end: () => Promise.all([pool.end(), ...working]) };
}
