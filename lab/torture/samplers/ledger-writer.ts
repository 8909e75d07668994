import { askLedger } from "@/lab/torture/ledger/ledger-client";
import { monotonicMs } from "@/lab/torture/monotonic";
import type { Write } from "@/lab/torture/records";
import { type End, repeat } from "@/lab/torture/repeat";

/** A write is asked for this often, whatever became of those before. */
const WRITE_EVERY_MS = 20;

/** A client outside that writes number after number into the ledger and remembers what was acknowledged. */
export class LedgerWriter {
  readonly #writes: Write[] = [];
  readonly #unanswered = new Set<Promise<void>>();
  #next = 1;
  readonly #end: End;

  constructor(readonly address: string) {
    this.#end = repeat(WRITE_EVERY_MS, () => {
      const asked: Promise<void> = this.#write().finally(() => this.#unanswered.delete(asked));
      this.#unanswered.add(asked);
    });
  }

  since(from: number): Write[] {
    return this.#writes.filter(({ asked }) => asked >= from);
  }

  forget(before: number): void {
    this.#writes.splice(0, this.#writes.length, ...this.since(before));
  }

  /** When the last write that was acknowledged had been asked for. */
  get lastAcknowledged(): number {
    return this.#writes.findLast(({ answered }) => answered !== null)?.asked ?? 0;
  }

  async end(): Promise<void> {
    await this.#end();
    await Promise.all(this.#unanswered);
  }

  async #write(): Promise<void> {
    const write: Write = { number: this.#next, asked: monotonicMs(), answered: null };
    this.#next += 1;
    this.#writes.push(write);
    const answer = await askLedger(this.address, `APPEND ${write.number}`);
    if (answer === `OK ${write.number}\n`) write.answered = monotonicMs();
  }
}
