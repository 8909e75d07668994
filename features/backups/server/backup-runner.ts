import type { BackupPlan } from "@/features/backups/protocol";
import type { BackupPlace, BackupSecrets } from "@/features/backups/protocol-places";
import type { BackupStore, StoredFile } from "@/features/backups/server/backup-store";
import { backupTrouble, missingEncryption } from "@/features/backups/server/backup-trouble";
import { openPlace } from "@/features/backups/server/places/open-place";
import type { PlanStore } from "@/features/backups/server/plan-store";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { withConsoleAttention } from "@/server/attention/console-attention";
import { withConsoleDatabase } from "@/server/backup/console-database";
import { Refusal } from "@/server/backup/refusal";
import { restoredAt } from "@/server/backup/restored-at";
import { writeBackup } from "@/server/backup/write-backup";
import { PRISMA_LOCK } from "@/server/database/migrations";
import type { FeatureParts } from "@/server/feature-parts";

type Parts = Pick<FeatureParts, "live" | "log" | "version" | "data">;

/** Makes the backups that were requested, one at a time, and reports what is wrong with them. */
export class BackupRunner {
  readonly #ending = new AbortController();
  #look: Promise<void> | null = null;
  #backup: Promise<void> | null = null;

  constructor(
    private readonly parts: Parts,
    private readonly plans: PlanStore,
    private readonly backups: BackupStore,
  ) {}

  async close(): Promise<void> {
    this.#ending.abort();
    await Promise.all([this.#look, this.#backup]);
  }

  /** Returns at once: a store may take minutes to answer. */
  wake(): void {
    this.#look ??= this.#lookOnce()
      .catch((error) => this.parts.log.warn({ err: error }, "the list of backups could not be read"))
      .finally(() => {
        this.#look = null;
      });
  }

  async #lookOnce(): Promise<void> {
    const plan = await this.plans.read();
    if (!plan) return;
    if (!this.#backup) await this.#recover();
    const known = await this.backups.list();
    const { live } = this.parts;
    live.update((state) =>
      withConsoleAttention(state, "backup-overdue", backupTrouble(plan, known, Date.now())),
    );
    live.update((state) => withConsoleAttention(state, "backup-unencrypted", missingEncryption(plan)));
    if (this.#backup) return;
    const [next] = await this.backups.inState("waiting");
    if (!next) return;
    this.#backup = this.#run(next, plan)
      .catch((error) => this.parts.log.error({ err: error }, "the result of a backup could not be stored"))
      .finally(() => {
        this.#backup = null;
      });
  }

  /** Backups whose end was not stored, because the console or its database ended: complete if their file has its name. */
  async #recover(): Promise<void> {
    const secrets = (await this.plans.secrets()) ?? {};
    for (const { id, name, place, requestedAt } of await this.backups.inState("running")) {
      const bytes = await this.#open(place, secrets)
        .recover(name)
        .catch(() => null);
      if (bytes !== null) await this.backups.succeeded(id, bytes);
      // A backup contains itself as a running one. A console that was restored from it may not have the file.
      else if ((await restoredAt(this.parts.data.dataDir)) > requestedAt) await this.backups.forget(id);
      else await this.backups.failed(id, phrase("backup.interrupted"));
    }
  }

  #open(place: BackupPlace, secrets: BackupSecrets) {
    return openPlace(place, secrets, this.parts.data);
  }

  async #run({ id, name, place }: StoredFile, plan: BackupPlan): Promise<void> {
    const { data, log, version } = this.parts;
    await this.backups.started(id);
    try {
      const secrets = await this.plans.secrets();
      if (!secrets) throw new Refusal(phrase("backup.unreadable-secrets"));
      const { signal } = this.#ending;
      const target = this.#open(place, secrets);
      const options = {
        passphrase: secrets.passphrase ?? null,
        version,
        onProgress: (part: number) => void this.backups.progress(id, part).catch(() => undefined),
      };
      const bytes = await target.store(
        name,
        (file) =>
          withConsoleDatabase(data, log, async (client) => {
            // No newer console migrates a shared database meanwhile.
            await client.query("SELECT pg_advisory_lock_shared($1)", [PRISMA_LOCK]);
            return writeBackup(file, options, data, client, signal);
          }),
        signal,
      );
      await this.backups.succeeded(id, bytes);
      log.info({ name, bytes }, "backup complete");
    } catch (thrown) {
      log.warn({ err: thrown, name }, "a backup failed");
      await this.backups.failed(id, this.#ending.signal.aborted ? phrase("backup.interrupted") : why(thrown));
      // A store keeps a copy that could not be read back, and a retry adds one every hour.
      if (place.kind === "s3" && !this.#ending.signal.aborted) await this.#deleteOld(plan, "failed");
      return;
    }
    await this.#deleteOld(plan, "succeeded");
  }

  async #deleteOld({ place, keep }: BackupPlan, state: "succeeded" | "failed"): Promise<void> {
    try {
      const target = this.#open(place, (await this.plans.secrets()) ?? {});
      for (const { id, name } of await this.backups.surplus(place, state, keep)) {
        await target.remove(name);
        await this.backups.deleted(id);
      }
    } catch (error) {
      this.parts.log.warn({ err: error }, "old backups could not be deleted");
    }
  }
}

const why = (thrown: unknown): Phrase =>
  thrown instanceof Refusal && thrown.phrase
    ? thrown.phrase
    : phrase("backup.failed", { reason: thrown instanceof Error ? thrown.message : String(thrown) });
