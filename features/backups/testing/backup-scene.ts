import type { Backup, BackupPlan } from "@/features/backups/protocol";
import type { BackupPlace, BackupSecrets } from "@/features/backups/protocol-places";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";
import { suiteFolder } from "@/server/start/testing/test-folders";
import { eventually } from "@/server/testing/console-under-test";

interface Answer {
  plan: BackupPlan | null;
  lastGood: Backup | null;
  backups: Backup[];
}

/** Starts a console whose owner sets up its backups. `folder` is for backups and restored consoles. */
export function consoleWithBackups() {
  const folder = suiteFolder();
  const scene = consoleWithOwner();
  const list = (): Promise<Answer> => scene.read("backups");

  return Object.assign(scene, {
    folder,
    list,

    plan(
      place: BackupPlace,
      change: Partial<Pick<BackupPlan, "enabled" | "keep">> = {},
      secrets: BackupSecrets = {},
    ) {
      const body = { enabled: false, time: "03:00", keep: 2, ...change, place, secrets };
      return scene.asOwner("PUT", "backup-plan", body);
    },

    /** Backs up now, and returns the result. */
    async backUp(): Promise<Backup> {
      const { body } = await scene.asOwner("POST", "backups");
      const hasEnded = ({ id, endedAt }: Backup) => id === body.id && endedAt !== null;
      return eventually("the backup ends", async () => (await list()).backups.find(hasEnded), 60);
    },

    /** Lets a day pass for the schedule: everything that it knows is a day older. */
    async nextDay(): Promise<void> {
      const { prisma } = scene;
      await prisma.$executeRaw`UPDATE "BackupPlan" SET "changedAt" = "changedAt" - interval '1 day'`;
      await prisma.$executeRaw`UPDATE "Backup" SET "requestedAt" = "requestedAt" - interval '1 day', "endedAt" = "endedAt" - interval '1 day'`;
    },
  });
}
