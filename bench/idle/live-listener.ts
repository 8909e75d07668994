import { io } from "socket.io-client";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

interface Patch {
  at: number;
  text: string;
}

/** Receives the same patches as browsers. */
export class LiveListener {
  readonly #patches: Patch[] = [];
  readonly #socket;

  constructor({ console: { url }, client: { cookie } }: Stand) {
    this.#socket = io(url, {
      path: "/live",
      transports: ["websocket"],
      extraHeaders: { cookie, origin: url },
    });
    this.#socket.on("patch", (patch) =>
      this.#patches.push({ at: Date.now(), text: JSON.stringify(patch.patch) }),
    );
  }

  /** Waits for the first patch after `since` that contains the text, and returns when it arrived. */
  heard(since: number, text: string): Promise<number> {
    return until(
      `a patch with ${text}`,
      20,
      async () => this.#patches.find((patch) => patch.at >= since && patch.text.includes(text))?.at,
    );
  }

  close(): void {
    this.#socket.close();
  }
}
