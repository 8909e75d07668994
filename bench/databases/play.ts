import { setTimeout as pause } from "node:timers/promises";
import { type Contestant, sql } from "@/bench/databases/contestant";
import { type Client, impatientClient, pooledClient } from "@/bench/databases/writer";
import { until } from "@/lab/stand/until";

export type Scene = "crash" | "switch-over";

/** A standby knows a connection once it is this old. */
const POOL_AGE_MS = 12_000;
/** The failure must not always hit the same moment between two monitors. */
const JITTER_MS = 2000;

export interface Round {
  primary: string;
  /** The longest time without an acknowledged write. */
  pauseMs: number;
  /** The same for the unluckiest worker of a pool. null without a virtual IP address. */
  pooledPauseMs: number | null;
  acknowledged: number;
  lost: number;
}

/** The clients write until the old primary is a standby again, so a pause during its rejoin counts too. */
export async function play(contestant: Contestant, scene: Scene): Promise<Round> {
  const { address, hosts } = contestant;
  const [primary, standby] = await contestant.ready();
  const impatient = impatientClient(address ? [address] : hosts.map(({ addresses }) => addresses.public));
  const pooled = address ? pooledClient(address) : null;
  const writers = [...impatient.writers, ...(pooled?.writers ?? [])];
  const write = (awaited = writers, since = performance.now()) =>
    until("acknowledged writes", 90, async () => awaited.every((each) => each.hasWrittenSince(since)));
  try {
    await write();
    await pause((pooled && scene === "crash" ? POOL_AGE_MS : 0) + Math.random() * JITTER_MS);
    const actedAt = performance.now();
    await (scene === "crash" ? primary.crash() : contestant.switchOver?.(primary, standby));
    await write(impatient.writers);
    if (scene === "crash") await contestant.bringBack?.(primary);
    await until(`${standby.name} is the primary`, 120, async () => (await contestant.ready())[0] === standby);
    await write();

    const rows = writers.flatMap(({ acknowledged }) => acknowledged);
    const present = new Set((await sql(standby, "\\c shop\nselect id from orders")).split("\n"));
    const pauseOf = (client: Client) =>
      Math.max(...client.writers.map((each) => each.longestPauseMs(actedAt)));
    return {
      primary: primary.name,
      pauseMs: pauseOf(impatient),
      pooledPauseMs: pooled && pauseOf(pooled),
      acknowledged: rows.length,
      lost: rows.filter(({ id }) => !present.has(id)).length,
    };
  } finally {
    await Promise.all([impatient.end(), pooled?.end()]);
  }
}
