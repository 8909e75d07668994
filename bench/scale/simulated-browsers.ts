import { gunzipSync } from "node:zlib";
import { io, type Socket } from "socket.io-client";
import type { ConsoleClient } from "@/lab/stand/console-client";
import type { ConsoleState } from "@/protocol/console-state";
import { patched, type StatePatch } from "@/protocol/state-patch";

const RETRY_EVERY_MS = 2000;

/** Live connections as browsers open them. One follows the state; the others receive everything and parse nothing. */
export class SimulatedBrowsers {
  /** null while disconnected. */
  state: ConsoleState | null = null;
  /** Received by one browser. */
  bytes = 0;
  onState: (state: ConsoleState) => void = () => {};
  readonly #sockets: Socket[];
  readonly #retries: NodeJS.Timeout;

  constructor({ url, cookie }: ConsoleClient, count: number) {
    const open = () =>
      io(url, {
        path: "/live",
        transports: ["websocket"],
        extraHeaders: { cookie, origin: url },
        auth: { compact: true },
        reconnectionDelay: 300,
        reconnectionDelayMax: 2000,
        forceNew: true,
      });
    const others = Array.from({ length: count - 1 }, open);
    for (const socket of others) socket.on("connect", () => socket.io.engine.off("data"));
    const reader = open();
    reader.io.on("open", () => reader.io.engine.on("data", (data) => (this.bytes += data.length)));
    reader.on("snapshot", (message) => this.#take(message));
    reader.on("patch", (message) => this.#take(message));
    reader.on("packed", ({ gzip }) => this.#take(JSON.parse(gunzipSync(gzip).toString())));
    reader.on("disconnect", () => (this.state = null));
    this.#sockets = [...others, reader];
    // socket.io does not retry after the console has refused or cut a connection. The pages do.
    this.#retries = setInterval(() => {
      for (const socket of this.#sockets) if (!socket.active) socket.connect();
    }, RETRY_EVERY_MS);
  }

  get connected(): boolean {
    return this.#sockets.every(({ connected }) => connected);
  }

  close(): void {
    clearInterval(this.#retries);
    for (const socket of this.#sockets) socket.close();
  }

  #take({ state, patch }: { state?: ConsoleState; patch?: StatePatch }): void {
    this.state = state ?? (patch && this.state ? (patched(this.state, patch) as ConsoleState) : this.state);
    if (this.state) this.onState(this.state);
  }
}
