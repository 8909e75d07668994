import { DAY_MS } from "@/common/time-units";
import type { RetentionDays, RetentionKind } from "@/features/retention/protocol";
import { forEachKind, noteDeletion, readRetention } from "@/features/retention/server/limit-store";
import { type AgeRule, retentionTable } from "@/features/retention/server/retention-table";
import type { Database } from "@/server/database/database";
import { Prisma } from "@/server/database/generated/client";

const { sql, raw } = Prisma;

/** Short statements, so that no lock is held for long and agents' events are stored in between. */
const BATCH_ROWS = 2000;

const ageRules = Object.entries(retentionTable).flatMap(([table, rule]) =>
  typeof rule === "string" ? [] : [{ table, ...rule }],
);
const kindOf = ({ days }: AgeRule) => (typeof days === "number" || days === "history" ? null : days);

const daysBefore = (now: number, days: number) => new Date(now - days * DAY_MS);
const limitsAt = (now: number, all: RetentionDays) =>
  forEachKind((kind) => (all[kind] === null ? null : daysBefore(now, all[kind])));

/** How many rows these limits would delete. */
export async function countOld(
  database: Database,
  days: RetentionDays,
  now: number,
): Promise<Record<RetentionKind, number>> {
  database.require();
  const { prisma } = database;
  const limits = limitsAt(now, days);
  const counts = forEachKind(() => 0);
  for (const rule of ageRules) {
    const kind = kindOf(rule);
    const before = kind && limits[kind];
    if (!before) continue;
    const [found] = await prisma.$queryRaw<{ count: bigint }[]>`
      SELECT count(*) FROM ${raw(`"${rule.table}"`)} t WHERE ${await rule.old(before, { prisma, limits })}`;
    counts[kind] += Number(found?.count);
  }
  return counts;
}

/** Deletes what is past its limit, a batch for each step. The caller may stop after any of them. */
export async function* deleteOld(
  database: Database,
  historyDays: number,
  now: number,
): AsyncGenerator<{ table: string; count: number }> {
  const { prisma } = database;
  const limits = limitsAt(now, (await readRetention(database)).days);
  const beforeOf = ({ days }: AgeRule) => {
    if (typeof days === "number") return daysBefore(now, days);
    return days === "history" ? daysBefore(now, historyDays) : limits[days];
  };
  for (const rule of ageRules) {
    const { table } = rule;
    const before = beforeOf(rule);
    if (!before) continue;
    const old = await rule.old(before, { prisma, limits });
    const kind = kindOf(rule);
    // First, so that no figure lacks records without saying so.
    if (kind) await noteDeletion(kind, before, database);
    for (let count = BATCH_ROWS; count === BATCH_ROWS; ) {
      count = await prisma.$executeRaw(batchOf(table, old));
      yield { table, count };
    }
  }
}

function batchOf(table: string, old: Prisma.Sql): Prisma.Sql {
  const name = raw(`"${table}"`);
  const deletion = sql`
    DELETE FROM ${name} WHERE ctid = ANY (ARRAY(SELECT ctid FROM ${name} t WHERE ${old} LIMIT ${BATCH_ROWS}))`;
  if (table !== "Operation") return deletion;
  return sql`WITH gone AS (${deletion} RETURNING "id")
    INSERT INTO "DeletedOperation" SELECT "id" FROM gone ON CONFLICT DO NOTHING`;
}
