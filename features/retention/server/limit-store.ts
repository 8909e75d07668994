import {
  defaultDays,
  type Retention,
  type RetentionDays,
  type RetentionKind,
  retentionKinds,
} from "@/features/retention/protocol";
import type { Database } from "@/server/database/database";

export const forEachKind = <Value>(of: (kind: RetentionKind) => Value) =>
  Object.fromEntries(retentionKinds.map((kind) => [kind, of(kind)])) as Record<RetentionKind, Value>;

export async function readRetention(database: Database): Promise<Retention> {
  database.require();
  const rows = await database.prisma.retentionLimit.findMany();
  const rowOf = (kind: RetentionKind) =>
    rows.find((row) => row.kind === kind) ?? { days: defaultDays[kind], keptFrom: null };
  return {
    days: forEachKind((kind) => rowOf(kind).days),
    keptFrom: forEachKind((kind) => rowOf(kind).keptFrom?.getTime() ?? null),
  };
}

export async function writeDays(database: Database, all: RetentionDays): Promise<void> {
  database.require();
  const { prisma } = database;
  await prisma.$transaction(
    retentionKinds.map((kind) => {
      const days = all[kind];
      return prisma.retentionLimit.upsert({ where: { kind }, create: { kind, days }, update: { days } });
    }),
  );
}

/** Never moves back: a longer limit does not bring records back. */
export const noteDeletion = (kind: RetentionKind, before: Date, { prisma }: Database) => prisma.$executeRaw`
  INSERT INTO "RetentionLimit" ("kind", "days", "keptFrom") VALUES (${kind}, ${defaultDays[kind]}, ${before})
  ON CONFLICT ("kind") DO UPDATE SET "keptFrom" = greatest("RetentionLimit"."keptFrom", excluded."keptFrom")`;
