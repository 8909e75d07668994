import { z } from "zod";
import type { Quorum } from "@/agent/corosync/quorum-tool";
import { type HelperProgram, startHelperProgram } from "@/agent/helper-program";

const valuesSchema = z.record(z.string(), z.union([z.string(), z.number()]));
const lineSchema = z.union([
  z.object({
    stats: valuesSchema,
    keys: valuesSchema.optional(),
    quorum: z.array(z.number()).length(9).optional(),
  }),
  z.object({ stopped: z.literal(true) }),
]);

/** Corosync's state, in the form of its own programs' output. */
export interface CorosyncNow {
  keys: ReadonlyMap<string, string>;
  stats: ReadonlyMap<string, string>;
  quorum: Quorum;
}

/** The program writes about once a second. An older line is not valid: Corosync may hang. */
const BELIEVED_MS = 1500;
/** Delay before a restart: short if the program ended with Corosync, longer if it never reported anything. */
const RETRY_MS = { ended: 2000, unanswered: 10_000 };

/**
 * Keeps one small program running (`agent/package/corosync-reader`) that holds connections to Corosync open, instead of
 * starting two programs for each reading. Where it cannot run (no Python, another libcmap) or does not answer,
 * `now()` is null and the caller asks Corosync's own programs.
 */
export class CorosyncReader {
  #helper: HelperProgram | null = null;
  #timer: NodeJS.Timeout | null = null;
  #closed = false;
  #now: CorosyncNow | "stopped" | null = null;
  #heardAt = Number.NEGATIVE_INFINITY;

  /** `changed`: membership, votes or links changed. `hear` gets the statistics, once a second. */
  constructor(
    private readonly program: string,
    private readonly changed: () => void,
    private readonly hear: (stats: ReadonlyMap<string, string>) => void,
  ) {
    this.#start();
  }

  /** "stopped": Corosync does not run. null: not known, ask its programs. */
  now(): CorosyncNow | "stopped" | null {
    return performance.now() - this.#heardAt < BELIEVED_MS ? this.#now : null;
  }

  close(): void {
    this.#closed = true;
    if (this.#timer) clearTimeout(this.#timer);
    this.#helper?.end();
  }

  #start(): void {
    this.#helper = startHelperProgram([this.program], {
      line: (text) => this.#take(text),
      ended: () => {
        const ran = this.#now !== null;
        this.#now = null;
        if (ran) this.changed();
        if (this.#closed) return;
        this.#timer = setTimeout(() => this.#start(), ran ? RETRY_MS.ended : RETRY_MS.unanswered);
      },
    });
  }

  #take(text: string): void {
    const line = lineSchema.parse(JSON.parse(text));
    this.#heardAt = performance.now();
    if ("stopped" in line) {
      this.#now = "stopped";
      return;
    }
    const { stats, keys, quorum } = line;
    const known = { stats: asText(stats) };
    this.hear(known.stats);
    if (keys && quorum) {
      this.#now = { ...known, keys: asText(keys), quorum: quorumOf(quorum) };
      this.changed();
    } else if (this.#now && this.#now !== "stopped") this.#now = { ...this.#now, ...known };
  }
}

const asText = (values: Record<string, string | number>) =>
  new Map(Object.entries(values).map(([key, value]) => [key, String(value)]));

/** Flags of `struct votequorum_info` (corosync/votequorum.h). */
const QUORATE = 2;
const DEVICE = { registered: 64, alive: 128, casts: 256 };

/** `info`: the first nine numbers of `struct votequorum_info`. */
export function quorumOf(info: readonly number[]): Quorum {
  const [, , , expectedVotes = 0, , totalVotes = 0, needed = 0, flags = 0, votes = 0] = info;
  const has = (flag: number) => (flags & flag) !== 0;
  return {
    quorate: has(QUORATE),
    expectedVotes,
    totalVotes,
    needed,
    device: has(DEVICE.registered) ? { alive: has(DEVICE.alive), casts: has(DEVICE.casts), votes } : null,
  };
}
