import { chmod, mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { Backup, BackupPlan } from "@/features/backups/protocol";
import type { BackupPlace, BackupSecrets } from "@/features/backups/protocol-places";
import { temporaryFolder } from "@/server/backup/testing/small-console";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { copyMigratedDatabase } from "@/server/testing/migrated-database";

interface Answer {
  plan: BackupPlan | null;
  lastGood: Backup | null;
  backups: Backup[];
}

/** A console whose data directory survives it, and an owner who sets up its backups. */
export class BackupScene {
  private constructor(
    readonly tested: ConsoleUnderTest,
    readonly owner: string,
    readonly folder: string,
    readonly dataDir: string,
    private readonly remove: () => Promise<void>,
  ) {}

  static async start(): Promise<BackupScene> {
    const { folder, remove } = await temporaryFolder();
    const dataDir = join(folder, "data");
    await mkdir(dataDir);
    await chmod(dataDir, 0o711);
    await copyMigratedDatabase(dataDir);
    const tested = await ConsoleUnderTest.start({ UNDERSTUDY_DATA: dataDir });
    const owner = await tested.signIn();
    await tested.confirm(owner);
    return new BackupScene(tested, owner, folder, dataDir, remove);
  }

  plan(
    place: BackupPlace,
    change: Partial<Pick<BackupPlan, "enabled" | "keep">> = {},
    secrets: BackupSecrets = {},
  ) {
    const body = { enabled: false, time: "03:00", keep: 2, ...change, place, secrets };
    return this.tested.call("PUT", "/api/v1/backup-plan", this.owner, body);
  }

  async read(): Promise<Answer> {
    return (await this.tested.call("GET", "/api/v1/backups", this.owner)).body;
  }

  /** Backs up now, and returns the result. */
  async backUp(): Promise<Backup> {
    const { body } = await this.tested.call("POST", "/api/v1/backups", this.owner);
    return eventually(
      "the backup ends",
      async () => (await this.read()).backups.find(({ id, endedAt }) => id === body.id && endedAt !== null),
      60,
    );
  }

  /** Lets a day pass for the schedule: everything that it knows is a day older. */
  async nextDay(): Promise<void> {
    const { prisma } = this.tested.parts.database;
    await prisma.$executeRaw`UPDATE "BackupPlan" SET "changedAt" = "changedAt" - interval '1 day'`;
    await prisma.$executeRaw`UPDATE "Backup" SET "requestedAt" = "requestedAt" - interval '1 day', "endedAt" = "endedAt" - interval '1 day'`;
  }

  async close(): Promise<void> {
    await this.tested.stop();
    await this.remove();
  }
}
