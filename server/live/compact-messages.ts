import { constants, gzipSync } from "node:zlib";
import { largeRecord } from "@/protocol/large-record";

/** Shorter messages cost less as one text frame than as socket.io's two frames for binary data. */
const PACK_FROM_CHARACTERS = 16_000;

/** Compresses a message once for all browsers; the websocket's own compression would run for each. null: it is short. */
export function pack(message: object): Buffer | null {
  const text = JSON.stringify(message);
  return text.length < PACK_FROM_CHARACTERS ? null : gzipSync(text, { level: constants.Z_BEST_SPEED });
}

/** Lists only the agents whose pulse is late. The others share the oldest of their instants. */
export function compactHeard(
  heard: readonly [serverId: string, at: number][],
  now: number,
  pulseEveryMs: number,
): { heard: Record<string, number>; othersHeardAt: number } {
  const isLate = (at: number) => now - at > pulseEveryMs + 500;
  return {
    heard: largeRecord(heard.filter(([, at]) => isLate(at))),
    othersHeardAt: heard.reduce((oldest, [, at]) => (isLate(at) ? oldest : Math.min(oldest, at)), now),
  };
}
