import { randomBytes, randomUUID } from "node:crypto";
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import type { Definition } from "@/protocol/definition";
import { DefinitionStore } from "@/server/clusters/definition-store";
import { type Database, openDatabase } from "@/server/database/database";
import { createLog } from "@/server/log";
import { copyMigratedDatabase } from "@/server/testing/migrated-database";

/** A migrated Postgres of its own in which the servers of these nodes have joined. */
export async function openDatabaseUnderTest(
  nodes: Definition["nodes"],
): Promise<{ database: Database; folder: string; close(): Promise<void> }> {
  const folder = await mkdtemp(join(tmpdir(), "understudy-test-"));
  await chmod(folder, 0o711); // Postgres runs as a user of its own and has to pass through
  await copyMigratedDatabase(folder);
  const log = createLog("silent");
  const database = await openDatabase({ dataDir: folder, databaseUrl: null }, "prisma/migrations", log);
  for (const { name, serverId } of nodes) {
    await database.prisma.server.create({
      data: {
        id: serverId,
        hostname: name,
        joinedAt: new Date(),
        certificateExpiresAt: new Date(),
        certificateFingerprint: name,
      },
    });
  }
  const close = async () => {
    await database.close();
    await rm(folder, { recursive: true, force: true });
  };
  return { database, folder, close };
}

/** Opens one database for the tests of this file or `describe`. With a definition, it has that cluster and its servers. */
export function sharedDatabase(definition?: Definition) {
  let opened: Awaited<ReturnType<typeof openDatabaseUnderTest>>;
  const clusterId = randomUUID();
  beforeAll(async () => {
    opened = await openDatabaseUnderTest(definition?.nodes ?? []);
    if (!definition) return;
    const first = { author: "root", reason: "test", creationOperationId: null, expectedRevision: null };
    await new DefinitionStore(opened.database, randomBytes(32)).save(clusterId, { ...first, definition });
  }, 60_000);
  afterAll(() => opened?.close());
  return { clusterId, database: () => opened.database };
}
