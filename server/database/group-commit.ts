import { setTimeout as pause } from "node:timers/promises";

const ROWS_PER_WRITE = 2000;
export const MAX_WAITING_ROWS = 50_000;

interface Request<Row, Result> {
  rows: Row[];
  resolve(result: Result): void;
  reject(error: unknown): void;
}

/** Writes the rows of many callers with one statement, in the order of the calls. After a quiet time it writes at once. */
export class GroupCommit<Row, Result> {
  readonly #waiting: Request<Row, Result>[] = [];
  #waitingRows = 0;
  #isWriting = false;

  /**
   * @param write must be safe to repeat
   * @param collectMs the pause after a write, in which the next one collects rows
   */
  constructor(
    private readonly write: (rows: Row[]) => Promise<Result>,
    private readonly collectMs = 40,
  ) {}

  /** Resolves when the rows are written. Rejects at once while too many wait. */
  add(rows: Row[]): Promise<Result> {
    if (this.#waitingRows >= MAX_WAITING_ROWS)
      return Promise.reject(new Error("too many rows wait for the database"));
    return new Promise((resolve, reject) => {
      this.#waiting.push({ rows, resolve, reject });
      this.#waitingRows += rows.length;
      if (!this.#isWriting) void this.#drain();
    });
  }

  async #drain(): Promise<void> {
    this.#isWriting = true;
    while (this.#waiting.length > 0) {
      let [requests, rows] = [0, 0];
      while (requests < this.#waiting.length && rows < ROWS_PER_WRITE)
        rows += this.#waiting[requests++]?.rows.length ?? 0;
      this.#waitingRows -= rows;
      await this.#commit(this.#waiting.splice(0, requests));
      if (this.#waitingRows < ROWS_PER_WRITE) await pause(this.collectMs);
    }
    this.#isWriting = false;
  }

  /** A failed group is halved, so that one caller's bad row does not fail the others. */
  async #commit(group: Request<Row, Result>[]): Promise<void> {
    try {
      const result = await this.write(group.flatMap(({ rows }) => rows));
      for (const { resolve } of group) resolve(result);
    } catch (error) {
      if (group.length === 1) return group[0]?.reject(error);
      const half = Math.ceil(group.length / 2);
      await this.#commit(group.slice(0, half));
      await this.#commit(group.slice(half));
    }
  }
}
