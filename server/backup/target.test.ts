import { randomUUID } from "node:crypto";
import { chmod, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { removeData } from "@/server/backup/target";
import { backUpTo, restoreFrom } from "@/server/backup/testing/back-up-and-restore";
import { log, startSmallConsole, temporaryFolder } from "@/server/backup/testing/small-console";
import { databaseFolder } from "@/server/database/postgres-place";

describe("a data directory whose database is elsewhere", { timeout: 60_000 }, () => {
  let folder: string;
  let remove: () => Promise<void>;
  beforeEach(async () => {
    ({ folder, remove } = await temporaryFolder());
  });
  afterEach(async () => {
    for (const name of await readdir(folder)) await removeData(join(folder, name), log);
    await remove();
  });
  /** Adds a server to the console in this directory, or returns the names of its servers. */
  const serversIn = async (dataDir: string, added?: string) => {
    const { database, stop } = await startSmallConsole(dataDir);
    const [id, joinedAt] = [randomUUID(), new Date()];
    if (added)
      await database.prisma.server.create({
        data: { id, hostname: added, certificateFingerprint: id, joinedAt, certificateExpiresAt: joinedAt },
      });
    const servers = await database.prisma.server.findMany();
    await stop();
    return servers.map(({ hostname }) => hostname);
  };

  it.runIf(process.getuid?.() === 0)(
    "because root's directory is closed, is restored and kept with its database",
    async () => {
      await chmod(folder, 0o700);
      const [dataDir, file] = [join(folder, "data"), join(folder, "file")];
      await serversIn(dataDir, "alpha");
      expect(await databaseFolder(dataDir)).not.toContain(folder);
      await backUpTo(file, dataDir);
      await serversIn(dataDir, "bravo");
      const { previous } = await restoreFrom(file, dataDir, { replace: true });
      expect(await serversIn(dataDir)).toEqual(["alpha"]);
      expect(await serversIn(previous ?? "")).toEqual(["alpha", "bravo"]);
    },
  );

  it("because the path is too long for its socket, is backed up while the console runs", async () => {
    const dataDir = join(folder, "a-folder-with-a-long-name".repeat(4));
    await mkdir(dataDir);
    const { stop } = await startSmallConsole(dataDir);
    try {
      expect(await backUpTo(join(folder, "file"), dataDir)).toBeGreaterThan(1000);
    } finally {
      await stop();
    }
  });
});
