import { stat } from "node:fs/promises";
import { PrismaPg } from "@prisma/adapter-pg";
import { auditKeyFile } from "@/server/audit/verify-audit";
import { connect, findConsoleDatabase } from "@/server/backup/console-database";
import { Refusal } from "@/server/backup/refusal";
import type { Config } from "@/server/config";
import { PrismaClient } from "@/server/database/generated/client";
import { createLog, type Log } from "@/server/log";
import { type Ending, endAll } from "@/server/shut-down";
import { processUsing } from "@/server/start/data-directory";
import { userName } from "@/server/start/system-users";

export interface CommandParts {
  prisma: PrismaClient;
  config: Config;
  log: Log;
}

/** Gives `work` the console's database, whether the console runs or not. */
export async function withPrisma<T>(config: Config, work: (parts: CommandParts) => Promise<T>): Promise<T> {
  if (!(await processUsing(config.dataDir))) await requireConsoleUser(config.dataDir);
  const log = createLog("error", process.stderr);
  const endings: Ending[] = [];
  try {
    const { connection, seconds } = await findConsoleDatabase(config, endings, log);
    // Prisma neither waits for a database that is starting nor names the cause of a refusal.
    await connect(connection, seconds, endings);
    const prisma = new PrismaClient({ adapter: new PrismaPg(connection) });
    endings.unshift(["Prisma", () => prisma.$disconnect()]);
    return await work({ prisma, config, log });
  } finally {
    await endAll(endings, log);
  }
}

/** The console does not start with files that another user, such as root, has written into its data directory. */
export async function requireConsoleUser(dataDir: string): Promise<void> {
  const key = await stat(auditKeyFile(dataDir)).catch(() => null);
  if (!key)
    throw new Refusal(
      `No console's data can be read in ${dataDir}. Set UNDERSTUDY_DATA, and run this command as the console's user.`,
    );
  if (key.uid !== (process.getuid?.() ?? key.uid))
    throw new Refusal(
      `The console's data belongs to ${await userName(key.uid)}. Run this command as that user.`,
    );
}
