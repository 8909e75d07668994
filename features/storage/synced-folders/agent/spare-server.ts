import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";
import { pipeline } from "node:stream/promises";
import { startCommand } from "@/agent/run-command";
import { peerCommand } from "@/features/storage/synced-folders/agent/node-requests";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import type { Route } from "@/features/storage/synced-folders/agent/unison";

/** Starts the peer's `folder_server.py` ahead of a round. It checks and opens the folder only when the round begins. */
export class SpareServer {
  #waiting: ReturnType<typeof startCommand> | undefined;
  /** Unison connects to a Unix socket from 2.52 on. */
  #isSupported = true;

  prepare(route: Route): void {
    if (this.#waiting || !this.#isSupported) return;
    const ssh = startCommand(...peerCommand(route, "await-round"));
    const forget = () => {
      if (this.#waiting === ssh) this.#waiting = undefined;
    };
    this.#waiting = ssh.on("error", forget).on("exit", forget);
    ssh.stdin.on("error", forget);
    // A full round follows any failure, and reports the reason.
    ssh.stderr.resume();
  }

  drop(): void {
    this.#waiting?.stdin.destroy();
    this.#waiting?.stdout.destroy();
    this.#waiting = undefined;
  }

  /** `runUnison` gets a route to the waiting server, if there is one. */
  async use<T>(route: Route, runUnison: (route: Route) => Promise<T>): Promise<T> {
    const ssh = this.#waiting;
    if (!ssh) return runUnison(route);
    this.#waiting = undefined;
    this.#isSupported = false;
    ssh.stdin.write("\n");
    const socket = `${placesOf(route.id).runtime}/${randomUUID()}`;
    const relay = createServer((unison) => {
      this.#isSupported = true;
      // Unison's exit code tells of a broken pipe.
      void Promise.race([pipeline(ssh.stdout, unison), pipeline(unison, ssh.stdin)])
        .catch(() => null)
        .then(() => unison.destroy());
    });
    try {
      await once(relay.listen(socket), "listening");
      return await runUnison({ ...route, socket });
    } finally {
      relay.close();
      ssh.stdin.destroy();
      ssh.stdout.destroy();
    }
  }
}
