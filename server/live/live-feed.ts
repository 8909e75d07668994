import type { Server, Socket } from "socket.io";
import type { z } from "zod";
import type { consoleToBrowser } from "@/protocol/browser-messages";
import type { ConsoleState } from "@/protocol/console-state";
import { largeRecord } from "@/protocol/large-record";
import type { Rights } from "@/protocol/role-order";
import { patchBetween } from "@/protocol/state-patch";
import { viewKey, visibleState, WHOLE_VIEW } from "@/server/access/visible-state";
import { youOf } from "@/server/access/you";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { SignedIn } from "@/server/identity/standing-sessions";
import { compactHeard, pack } from "@/server/live/compact-messages";
import type { LiveState, VersionedPatch } from "@/server/live/live-state";
import { Throttle } from "@/server/live/throttle";
import { MANY_SERVERS } from "@/server/load/limits";

const PULSE_MS = 1000;
/** While snapshots are expensive, browsers wait to share one. */
const STRETCH = { share: 0.2, longestMs: 2000 };

type Received = Record<string, (message: unknown) => void>;
type Sent = {
  [M in keyof typeof consoleToBrowser]: (message: z.infer<(typeof consoleToBrowser)[M]>) => void;
};
export type BrowserServer = Server<Received, Sent, Record<string, never>, { signedIn: SignedIn }>;
type Browser = Socket<Received, Sent, Record<string, never>, { signedIn: SignedIn }>;

export type HeardAgents = Pick<AgentHub, "heardAt" | "pulseEveryMs">;

/** Browsers that get the same messages. */
interface Audience {
  room: string;
  rights: Rights;
  seen: ConsoleState;
  isCompact: boolean;
  browsers: Browser[];
}

/** Sends the live state to browsers. Each message is prepared once for all who may see the same. */
export class LiveFeed {
  readonly #waiting = new Set<Browser>();
  readonly #snapshots = new Throttle(
    () => 0,
    () => this.#sendSnapshots(),
    STRETCH,
  );
  readonly #pulses = setInterval(() => {
    for (const audience of this.#audiences()) this.io.to(audience.room).emit("pulse", this.#pulse(audience));
  }, PULSE_MS);

  constructor(
    private readonly io: BrowserServer,
    private readonly state: LiveState,
    private readonly hub: HeardAgents,
  ) {
    state.onPatch((patch) => this.#sendPatch(patch));
  }

  /** Sends a snapshot, and patches and pulses from then on. */
  start(browser: Browser): void {
    this.#waiting.add(browser);
    this.#snapshots.trigger();
  }

  close(): void {
    clearInterval(this.#pulses);
    this.#snapshots.cancel();
  }

  #sendSnapshots(): void {
    const audiences = this.#audiences([...this.#waiting].filter(({ connected }) => connected));
    this.#waiting.clear();
    for (const audience of audiences) {
      const snapshot = { version: this.state.version, now: Date.now(), state: audience.seen };
      // The snapshot only says when each agent had been heard at the last change of its server.
      const pulse = this.#pulse(audience);
      const gzip = audience.isCompact && pack(snapshot);
      for (const browser of audience.browsers) {
        const you = youOf(browser.data.signedIn.user);
        void browser.join(audience.room);
        if (gzip) browser.emit("packed", { kind: "snapshot", gzip, you });
        else browser.emit("snapshot", { ...snapshot, you });
        browser.emit("pulse", pulse);
      }
    }
  }

  #sendPatch({ version, patch: whole, before }: VersionedPatch): void {
    for (const { room, rights, seen, isCompact } of this.#audiences()) {
      const patch =
        viewKey(rights) === WHOLE_VIEW ? whole : (patchBetween(visibleState(before, rights), seen) ?? {});
      const message = { version, now: Date.now(), patch };
      const gzip = isCompact && pack(message);
      if (gzip) this.io.to(room).emit("packed", { kind: "patch", gzip });
      else this.io.to(room).emit("patch", message);
    }
  }

  #pulse({ seen, isCompact }: Audience): z.infer<typeof consoleToBrowser.pulse> {
    const now = Date.now();
    const heard = Object.keys(seen.servers)
      .map((id) => [id, this.hub.heardAt(id)])
      .filter((entry): entry is [string, number] => entry[1] !== null);
    const { version } = this.state;
    return {
      version,
      now,
      ...(isCompact ? compactHeard(heard, now, this.hub.pulseEveryMs) : { heard: largeRecord(heard) }),
    };
  }

  #audiences(browsers: Iterable<Browser> = this.io.sockets.sockets.values()): Audience[] {
    const byRoom = new Map<string, Audience>();
    for (const browser of browsers) {
      const { rights } = browser.data.signedIn.user;
      const takesCompact = browser.handshake.auth.compact === true;
      const room = `${takesCompact ? "compact" : "plain"} ${viewKey(rights)}`;
      if (!byRoom.has(room)) {
        const seen = visibleState(this.state.published, rights);
        const isCompact = takesCompact && Object.keys(seen.servers).length > MANY_SERVERS;
        byRoom.set(room, { room, rights, seen, isCompact, browsers: [] });
      }
      byRoom.get(room)?.browsers.push(browser);
    }
    return [...byRoom.values()];
  }
}
