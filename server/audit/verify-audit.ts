import { join } from "node:path";
import type { AuditVerification } from "@/protocol/audit";
import { type ChainHead, ChainReader } from "@/server/audit/audit-chain";
import { chainedEntryOf } from "@/server/audit/audit-rows";
import type { AuditEntry, PrismaClient } from "@/server/database/generated/client";

const BATCH = 1000;

/** Where the key of the chain is kept, outside the database. */
export const auditKeyFile = (dataDir: string) => join(dataDir, "audit-key");

/** Reads all entries again, in the order they were written, and says whether the chain holds. */
export async function verifyAudit(
  prisma: PrismaClient,
  key: Buffer,
  head: ChainHead | null,
): Promise<AuditVerification> {
  const reader = new ChainReader(key, head);
  // The first batch has no lower bound: a forged entry can have an id below 1.
  for (let after: number | undefined; !reader.broken; ) {
    const rows: AuditEntry[] = await prisma.auditEntry.findMany({
      where: { id: { gt: after } },
      orderBy: { id: "asc" },
      take: BATCH,
    });
    for (const row of rows) reader.read(chainedEntryOf(row));
    if (rows.length < BATCH) break;
    after = rows.at(-1)?.id;
  }
  return { checkedAt: Date.now(), entries: reader.entries, breach: reader.end() };
}
