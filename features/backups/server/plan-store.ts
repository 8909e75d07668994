import { type BackupPlan, backupPlanSchema, type WrittenPlan } from "@/features/backups/protocol";
import { type BackupSecrets, backupSecretsSchema } from "@/features/backups/protocol-places";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import { seal, unseal } from "@/server/identity/secret-box";

const id = 1;
const context = "backup-plan";
type Row = Prisma.BackupPlanGetPayload<object>;

/** The plan in the database, its secrets sealed with the console's key. */
export class PlanStore {
  constructor(
    private readonly database: Database,
    private readonly key: Buffer,
  ) {}

  async read(): Promise<BackupPlan | null> {
    const row = await this.#table.findUnique({ where: { id } });
    return row && this.#shown(row);
  }

  /** null: there are none, or they cannot be decrypted. */
  async secrets(): Promise<BackupSecrets | null> {
    const row = await this.#table.findUnique({ where: { id } });
    return row && this.#unsealed(row);
  }

  async write(plan: WrittenPlan, secrets: BackupSecrets, changedBy: string): Promise<BackupPlan> {
    const { enabled, time, keep, place } = plan;
    const sealed = seal(JSON.stringify(secrets), this.key, context);
    const data = { enabled, time, keep, place, secrets: sealed, changedBy, changedAt: new Date() };
    return this.#shown(await this.#table.upsert({ where: { id }, create: { id, ...data }, update: data }));
  }

  get #table() {
    this.database.require();
    return this.database.prisma.backupPlan;
  }

  #unsealed({ secrets }: Row): BackupSecrets | null {
    try {
      return backupSecretsSchema.parse(JSON.parse(unseal(secrets, this.key, context)));
    } catch {
      return null;
    }
  }

  #shown(row: Row): BackupPlan {
    const { enabled, time, keep, place, changedBy, changedAt } = row;
    const secrets = this.#unsealed(row);
    return backupPlanSchema.parse({
      enabled,
      time,
      keep,
      place,
      secrets: Object.keys(secrets ?? {}),
      ...(secrets ? {} : { unreadable: true }),
      changedBy,
      changedAt: changedAt.getTime(),
    });
  }
}
