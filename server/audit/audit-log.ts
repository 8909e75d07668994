import { Mutex } from "@/common/mutex";
import type { AuditEntry, AuditVerification } from "@/protocol/audit";
import { problemError } from "@/protocol/phrase";
import { CHAIN_BEGIN, type ChainHead, macOf } from "@/server/audit/audit-chain";
import { AuditHead } from "@/server/audit/audit-head";
import { rowOf } from "@/server/audit/audit-rows";
import { auditKeyFile, verifyAudit } from "@/server/audit/verify-audit";
import type { Database } from "@/server/database/database";
import { Prisma } from "@/server/database/generated/client";
import { keptSecret } from "@/server/identity/kept-secret";
import type { Log } from "@/server/log";

export type AuditRecord = Omit<AuditEntry, "id" | "at">;
type Store = Pick<Database, "prisma" | "state" | "onState" | "require">;

/** While the database is down, so many wait in memory. */
const WAITING_MAX = 1000;
/** Refusals leave the other half to what was really done. */
const WAITING_MAX_FOR_REFUSALS = WAITING_MAX / 2;
const TRIES = 3;
export const AUDIT_RETRY_MS = 5000;

/** By its SQLSTATE, the database refuses this entry's values. Any other error, such as a full disk, would hit every entry. */
function isAboutEntry(error: unknown): boolean {
  const { meta } = error as { meta?: { driverAdapterError?: { cause?: { originalCode?: string } } } };
  const state = meta?.driverAdapterError?.cause?.originalCode ?? "";
  return error instanceof Prisma.PrismaClientValidationError || /^(22|23|54)/.test(state);
}

/** The record of who asked for what: entries are added one after another, each holding the one before. */
export class AuditLog {
  readonly #writing = new Mutex();
  #waiting: Omit<AuditEntry, "id">[] = [];
  #last: ChainHead | null = null;
  /** How often the database has refused the first entry that waits. */
  #refusals = 0;
  #isStuck = false;

  private constructor(
    private readonly database: Store,
    private readonly key: Buffer,
    private readonly head: AuditHead,
    private readonly log: Log,
  ) {
    database.onState((state) => {
      if (state === "up") this.write();
    });
  }

  /** The key is made at the first start and kept in the data directory, outside the database. */
  static async open(database: Store, dataDir: string, log: Log): Promise<AuditLog> {
    const key = await keptSecret(auditKeyFile(dataDir), 32);
    return new AuditLog(database, key, AuditHead.in(dataDir), log);
  }

  /** Resolves when the entry is stored, or waits for the database. Never rejects: what happened has happened. */
  record(record: AuditRecord): Promise<void> {
    if (this.#waiting.length >= (record.outcome === "refused" ? WAITING_MAX_FOR_REFUSALS : WAITING_MAX)) {
      this.log.error({ audit: record }, "the audit could not be written: this entry is only here");
      return this.#writing.idle();
    }
    this.#waiting.push({ ...record, at: Date.now() });
    return this.write();
  }

  /** Reads all of it again. @throws ProblemError `database.down` */
  async verify(): Promise<AuditVerification> {
    this.database.require();
    await this.write();
    return verifyAudit(this.database.prisma, this.key, await this.head.read());
  }

  /** A change must not be made without its entry. @throws ProblemError `audit.not-stored` while earlier entries wait */
  async requireStored(): Promise<void> {
    if (this.#waiting.length > 0) await this.write();
    if (this.#isStuck) throw problemError({ code: "audit.not-stored" });
  }

  /** Stores the entries that wait. */
  write(): Promise<void> {
    return this.#writing.run(() => this.#store());
  }

  async #store(): Promise<void> {
    for (let next = this.#waiting[0]; next && this.database.state === "up"; next = this.#waiting[0]) {
      try {
        this.#last ??= await this.#newest();
        const entry: AuditEntry = { ...next, id: this.#last.id + 1 };
        const mac = macOf(this.key, this.#last.mac, entry);
        await this.database.prisma.auditEntry.create({ data: rowOf({ ...entry, mac }) });
        this.#waiting.shift();
        this.#refusals = 0;
        this.#isStuck = false;
        this.#last = { id: entry.id, mac };
        await this.head
          .write(this.#last)
          .catch((error) => this.log.error({ error }, "the audit's head was not written"));
      } catch (error) {
        // What is newest is looked up again: whether this one was stored is not known (then it is there twice).
        this.#last = null;
        this.#isStuck = !isAboutEntry(error);
        if (this.#isStuck) {
          this.log.warn({ error, waiting: this.#waiting.length }, "the audit was not written; tried again");
          return;
        }
        // `understudy reset-password` may have added an entry with this id.
        if (++this.#refusals < TRIES) continue;
        // The others must not wait for one that the database does not take.
        this.log.error({ error, audit: next }, "the audit could not be written: this entry is only here");
        this.#waiting.shift();
        this.#refusals = 0;
      }
    }
  }

  async #newest(): Promise<ChainHead> {
    const row = await this.database.prisma.auditEntry.findFirst({ orderBy: { id: "desc" } });
    return row ?? CHAIN_BEGIN;
  }
}
