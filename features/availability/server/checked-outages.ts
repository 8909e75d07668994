import type { ReadOutages } from "@/server/history/measured-outage";

/** Of each group. A flapping service has millions. */
const NEWEST_SPANS = 400;
/** Timers are not exact. */
const LATE_MS = 250;

/** How far the measured length of an outage may be from the true one. */
export const toleranceOf = (everySeconds: number): number => everySeconds * 1000 + LATE_MS;

interface DownSpan {
  group: string;
  from: Date;
  to: Date;
  everySeconds: number;
  isPartial: boolean;
}

/** The outages that the checks saw. */
export const readCheckedOutages: ReadOutages = async ({ prisma }, clusterId, since, groups) => {
  const rows = await prisma.$queryRaw<DownSpan[]>`
    SELECT "group", "from", "to", "everySeconds", "isWhole" IS NOT TRUE AS "isPartial" FROM (
      SELECT span.*,
        lag("up") OVER in_time AND lag("to") OVER in_time = "from" AND
        lead("up") OVER in_time AND lead("from") OVER in_time = "to" AS "isWhole"
      FROM unnest(${groups}::text[]) AS wanted("name"), LATERAL (
        SELECT "group", "up", "from", "to", "everySeconds" FROM "ServiceSpan"
        WHERE "clusterId" = ${clusterId}::uuid AND "group" = wanted."name" ORDER BY "to" DESC LIMIT ${NEWEST_SPANS}
      ) span
      WINDOW in_time AS (PARTITION BY "group" ORDER BY "to", "from")
    ) spans WHERE NOT "up" AND "everySeconds" IS NOT NULL AND "to" >= ${new Date(since)}`;
  return rows.map(({ group, everySeconds, isPartial, ...span }) => {
    const gap = { from: span.from.getTime(), to: span.to.getTime() };
    const toleranceMs = toleranceOf(everySeconds);
    return { group, ...gap, gaps: [gap], outageMs: gap.to - gap.from, moreMs: 0, toleranceMs, isPartial };
  });
};
