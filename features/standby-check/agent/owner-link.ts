import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { connect as connectTcp } from "node:net";
import { json, text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { connect, type TLSSocket } from "node:tls";
import { z } from "zod";
import type { TaskContext } from "@/agent/tasks/task-context";
import { retry } from "@/common/poll";
import { type Recipe, recipeSchema } from "@/features/standby-check/agent/containers/recipe";
import type { Question } from "@/features/standby-check/agent/serve-files";
import { tlsOptions } from "@/features/standby-check/agent/tls-options";
import { COPY_PORT, entrySchema, type Route, type Transfer } from "@/features/standby-check/protocol-tasks";
import { problemError } from "@/protocol/phrase";

const HANDSHAKE_MS = 8000;
const KEEP_ALIVE_MS = 30_000;

const listSchema = z.object({ parents: z.array(entrySchema), entries: z.array(entrySchema) });

/** The standby's end of a copy. */
export class OwnerLink {
  #failures = 0;

  constructor(
    private readonly transfer: Pick<Transfer, "routes" | "peer">,
    private readonly context: Pick<TaskContext, "signal" | "progress">,
    private readonly reachedWithinMs = 40_000,
  ) {}

  async ping(): Promise<void> {
    await this.#ask({ ask: "ping" }, text);
  }

  async list(): Promise<z.infer<typeof listSchema>> {
    return listSchema.parse(await this.#ask({ ask: "list" }, json));
  }

  /** `index`: among the needed containers. */
  async recipe(index: number): Promise<Recipe> {
    return recipeSchema.parse(await this.#ask({ ask: "container", index }, json));
  }

  download(question: Question, file: string, total: number | null): Promise<void> {
    let done = 0;
    return this.#ask(question, (response) => {
      response.on("data", ({ length }: Buffer) => {
        done += length;
        this.context.progress({ done: Math.min(done, total ?? done), total });
      });
      return pipeline(response, createWriteStream(file, { mode: 0o600 }));
    });
  }

  async #ask<T>(question: Question, read: (response: IncomingMessage) => Promise<T>): Promise<T> {
    const { signal } = this.context;
    const timing = { withinMs: this.reachedWithinMs, everyMs: 300 };
    const socket = await retry(
      () => this.#connect(),
      timing,
      () => !signal.aborted,
    );
    try {
      const asking = request({ method: "POST", createConnection: () => socket, signal });
      // A later error also ends the response.
      asking.on("error", () => undefined).end(JSON.stringify(question));
      const [response] = await once(asking, "response");
      return await read(response);
    } catch (error) {
      throw problemError({ code: "standby.copy-broken", detail: { text: String(error) } });
    } finally {
      socket.destroy();
    }
  }

  /** Takes the next route after each failure. */
  async #connect(): Promise<TLSSocket> {
    const { routes, peer } = this.transfer;
    const { owner, standby } = routes[this.#failures % routes.length] as Route;
    const options = await tlsOptions();
    const plain = connectTcp({ host: owner, port: COPY_PORT, localAddress: standby }).setKeepAlive(
      true,
      KEEP_ALIVE_MS,
    );
    const socket = connect({ ...options, socket: plain }).on("error", () => undefined);
    try {
      await once(socket, "secureConnect", { signal: AbortSignal.timeout(HANDSHAKE_MS) });
      if (socket.getPeerCertificate().fingerprint256 !== peer) throw new Error("another server answered");
      return socket;
    } catch (error) {
      socket.destroy();
      this.#failures++;
      throw problemError({
        code: "standby.unreachable",
        params: { owner, standby, port: String(COPY_PORT) },
        detail: { text: String(error) },
      });
    }
  }
}
