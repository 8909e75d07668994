import type { DefinitionStore } from "@/server/clusters/definition-store";
import type { Database } from "@/server/database/database";
import { rewriteTable } from "@/server/database/rewrite-table";
import type { Log } from "@/server/log";

/** Encrypts secrets that an older version stored in clear text, and rewrites their tables so that no copy stays on disk. */
export async function sealOldSecrets(store: DefinitionStore, database: Database, log: Log): Promise<void> {
  const sealed = await store.sealOld((cluster) =>
    log.error(
      { cluster },
      "old secrets stay in clear text, because the cluster's other secrets cannot be read",
    ),
  );
  if (sealed === 0) return;
  log.warn({ revisions: sealed }, "secrets that an older version kept in clear were sealed");
  for (const table of ["DefinitionRevision", "FenceDevice", "Resource"] as const)
    await rewriteTable(database, table, log);
}
