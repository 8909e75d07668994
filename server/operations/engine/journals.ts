import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { Mutex } from "@/common/mutex";
import { RESUMED_WITHIN_MS } from "@/protocol/job";
import { operationRequestSchema } from "@/protocol/operation";
import { stepSchema } from "@/protocol/step";
import { seal, unseal } from "@/server/identity/secret-box";
import type { Log } from "@/server/log";

const journalSchema = z.object({
  request: operationRequestSchema,
  /** The clusters and servers that the operation keeps busy. */
  targets: z.array(z.string()),
  /** Results of finished work, and ids of jobs, by name. */
  values: z.record(z.string(), z.object({ value: z.unknown().optional() })),
  /** Where it has begun jobs. */
  servers: z.array(z.string()),
  savedAt: z.number(),
  steps: z.array(stepSchema),
  cancelledBy: z.string().nullable(),
});
/** What an operation needs to continue after a restart of the console. */
export type Journal = z.infer<typeof journalSchema>;

/**
 * One sealed file per operation that has begun a job. They are not in the database, because a restored backup must not
 * continue a rollback of weeks ago.
 */
export class Journals {
  readonly #folder: string;
  readonly #writing = new Mutex();

  constructor(
    dataDir: string,
    private readonly key: Buffer,
    private readonly log: Log,
  ) {
    this.#folder = join(dataDir, "running-operations");
  }

  /** By operation id. Removes those that are too old or cannot be read: their operations count as interrupted. */
  async all(): Promise<Map<string, Journal>> {
    const journals = new Map<string, Journal>();
    for (const id of await readdir(this.#folder).catch(() => [])) {
      try {
        const text = unseal(await readFile(join(this.#folder, id)), this.key, context(id));
        const journal = journalSchema.parse(JSON.parse(text));
        if (Date.now() - journal.savedAt < RESUMED_WITHIN_MS) journals.set(id, journal);
      } catch {
        this.log.warn({ operation: id }, "an operation's journal cannot be read");
      }
      if (!journals.has(id)) await this.remove(id);
    }
    return journals;
  }

  save(journal: Journal): Promise<void> {
    const { id } = journal.request;
    const file = join(this.#folder, id);
    const sealed = seal(JSON.stringify(journal), this.key, context(id));
    return this.#writing.run(async () => {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 });
      await writeFile(`${file}.new`, sealed, { mode: 0o600, flush: true });
      await rename(`${file}.new`, file);
    });
  }

  remove(id: string): Promise<void> {
    return this.#writing
      .run(() => rm(join(this.#folder, id), { force: true }))
      .catch((err) => this.log.warn({ err, operation: id }, "an operation's journal could not be removed"));
  }

  /** Later calls never return. So an operation that the console's shutdown makes fail neither rolls back nor ends. */
  async close(): Promise<void> {
    const pending = this.#writing.idle();
    void this.#writing.run(() => new Promise(() => {}));
    await pending;
  }
}

const context = (id: string) => `journal ${id}`;
