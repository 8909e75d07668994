import { setTimeout as pause } from "node:timers/promises";
import pg from "pg";
import { connectionFault } from "@/server/database/connection-fault";
import type { Log } from "@/server/log";
import { StartFault } from "@/server/start/start-fault";

const ASK_EVERY_MS = 1000;
const RETRY_EVERY_MS = 250;
const ANSWER_WITHIN_MS = 2000;
const WARN_EVERY_MS = 60_000;

/** Knows whether the database answers: one connection of its own, asked every second, made again when it breaks. */
export class ConnectionWatch {
  state: "up" | "down" = "down";
  readonly #listeners: ((state: "up" | "down") => void)[] = [];
  readonly #closing = new AbortController();
  readonly #loop: Promise<void>;
  /** The last connection failure; `fault`: its text if waiting cannot help. */
  #failure: { error: unknown; fault: string | null } | null = null;

  constructor(
    private readonly connection: pg.PoolConfig,
    private readonly log: Log,
  ) {
    this.#loop = this.#run();
  }

  onState(listener: (state: "up" | "down") => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Resolves when the database answers for the first time. After 10 s it logs the reason, and then once a minute.
   * @throws StartFault if waiting cannot help
   */
  async firstConnection(): Promise<void> {
    let warnAt = performance.now() + 10_000;
    while (this.state === "down") {
      await pause(20);
      if (this.#failure?.fault) throw new StartFault(this.#failure.fault);
      if (performance.now() < warnAt) continue;
      warnAt = performance.now() + WARN_EVERY_MS;
      this.log.warn({ reason: String(this.#failure?.error) }, "still waiting for the database");
    }
  }

  async #run(): Promise<void> {
    while (!this.#closing.signal.aborted) {
      const client = new pg.Client({ ...this.connection, query_timeout: ANSWER_WITHIN_MS });
      const broken = new AbortController();
      client.on("error", () => broken.abort());
      client.on("end", () => broken.abort());
      try {
        await client.connect();
        while (!this.#closing.signal.aborted && !broken.signal.aborted) {
          await client.query("SELECT 1");
          this.#set("up");
          await rest(ASK_EVERY_MS, AbortSignal.any([this.#closing.signal, broken.signal]));
        }
      } catch (error) {
        this.#failure = { error, fault: connectionFault(error, client) };
        this.log.debug({ error }, "the database does not answer");
      }
      client.end().catch(() => undefined);
      if (this.#closing.signal.aborted) return;
      this.#set("down");
      await rest(RETRY_EVERY_MS, this.#closing.signal);
    }
  }

  #set(state: "up" | "down"): void {
    if (state === this.state) return;
    this.state = state;
    this.log[state === "up" ? "info" : "error"](`database ${state}`);
    for (const listener of this.#listeners) listener(state);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#loop;
  }
}

const rest = (milliseconds: number, signal: AbortSignal) =>
  pause(milliseconds, undefined, { signal }).catch(() => undefined);
