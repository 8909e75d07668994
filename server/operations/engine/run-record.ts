import type { Journal } from "@/server/operations/engine/journals";

const SAVED_EVERY_MS = 60_000;

type Saved = Omit<Journal, "request" | "targets">;

/** Of an operation that continues after a restart of the console. */
export interface Resumption {
  /** What it had done before the restart; null: this is its first run. */
  earlier: Saved | null;
  save(record: Saved): Promise<void>;
  forget(): Promise<void>;
}

/** What one operation has done. It is stored from the beginning of a job until something fails. */
export class RunRecord {
  readonly #values: Saved["values"];
  readonly #servers: Set<string>;
  #savedAt = 0;
  #prefix = "";
  #isAbandoned = false;

  constructor(
    private readonly run: Pick<Saved, "steps" | "cancelledBy">,
    private readonly resumption?: Resumption,
  ) {
    this.#values = { ...resumption?.earlier?.values };
    this.#servers = new Set(resumption?.earlier?.servers);
  }

  wasDone(name: string): boolean {
    return this.resumption?.earlier?.values[this.#prefix + name] !== undefined;
  }

  async once<T>(name: string, work: () => Promise<T>): Promise<T> {
    const key = this.#prefix + name;
    if (this.wasDone(name)) return this.#values[key]?.value as T;
    const value = await work();
    this.#values[key] = { value };
    await this.save();
    return value;
  }

  async within(name: string, work: () => Promise<void>): Promise<void> {
    const outer = this.#prefix;
    this.#prefix += `${name}/`;
    try {
      await work();
    } finally {
      this.#prefix = outer;
    }
  }

  jobBegins(serverId: string): void {
    if (!this.#isAbandoned) this.#servers.add(serverId);
  }

  async save(): Promise<void> {
    if (this.#servers.size === 0) return;
    this.#savedAt = Date.now();
    const { steps, cancelledBy } = this.run;
    await this.resumption?.save({
      values: this.#values,
      servers: [...this.#servers],
      savedAt: this.#savedAt,
      steps,
      cancelledBy,
    });
  }

  /** An old record is not resumed. */
  keepFresh(): void {
    if (Date.now() - this.#savedAt > SAVED_EVERY_MS) this.save().catch(() => {});
  }

  /** Like `failed`, and no later job stores it again. */
  async abandon(): Promise<void> {
    this.#isAbandoned = true;
    await this.failed();
  }

  /** A rollback may follow. A restarted console must not go forward from steps that were undone. */
  async failed(): Promise<void> {
    if (this.#servers.size === 0) return;
    this.#servers.clear();
    await this.resumption?.forget();
  }
}
