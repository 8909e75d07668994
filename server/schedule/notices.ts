import { z } from "zod";
import { DAY_MS } from "@/common/time-units";
import { phrase } from "@/protocol/phrase";
import { phrases } from "@/protocol/phrases/all";
import { phraseSchema } from "@/protocol/problem";
import type { Trouble } from "@/server/attention/situation";
import type { FeatureParts } from "@/server/feature-parts";
import type { PlanKind } from "@/server/schedule/schedule";

const SHOWN_MS = 7 * DAY_MS;
const CAUSES_MAX = 10;

const planKindSchema = z.custom<PlanKind>((kind) => `attention.not-run-${kind}` in phrases);
const droppedSchema = z.object({ kind: planKindSchema, by: z.string(), count: z.number() });
const failedSchema = z.object({
  kind: planKindSchema,
  by: z.string(),
  subject: z.string(),
  reason: phraseSchema,
});
export type Dropped = z.infer<typeof droppedSchema>;
export type Failed = z.infer<typeof failedSchema>;

type Notice<Values> = Values & { clusterId: string | null; at: number };
export type Notify<Values> = (clusterId: string, values: Values) => Promise<void>;

/** Reports planned work that did not run: the audit records it, and the attention list shows it for a week. */
export const createNotices = async (parts: FeatureParts) => ({
  dropped: await keepNotices(parts, "schedule.drop", droppedSchema, droppedTroubles),
  failed: await keepNotices(parts, "schedule.fail", failedSchema, failedTroubles),
});

/** The audit is also the record from which the notices return after a restart. */
async function keepNotices<Values extends Dropped | Failed>(
  { audit, clusters, database }: FeatureParts,
  action: string,
  schema: z.ZodType<Values>,
  troublesOf: (cluster: string, notices: Notice<Values>[]) => Trouble[],
): Promise<Notify<Values>> {
  const rows = await database.prisma.auditEntry.findMany({
    where: { action, at: { gt: new Date(Date.now() - SHOWN_MS) } },
    orderBy: { id: "asc" },
  });
  let notices: Notice<Values>[] = rows.flatMap(({ values, clusterId, at }) => {
    try {
      return [{ ...schema.parse(JSON.parse(values)), clusterId, at: at.getTime() }];
    } catch {
      // The check of the audit reports an altered entry. It must not keep the console from starting.
      return [];
    }
  });
  const shown = () => notices.filter(({ at }) => at > Date.now() - SHOWN_MS);
  clusters.addTroubles(({ cluster }) =>
    troublesOf(
      cluster.name,
      shown().filter(({ clusterId }) => clusterId === cluster.id),
    ),
  );
  return async (clusterId, values) => {
    const { subject, reason }: Partial<Failed> = values;
    await audit.record({
      user: values.by,
      address: "",
      action,
      clusterId,
      operationId: null,
      subject: subject ?? "",
      values: JSON.stringify(values),
      reason: "",
      outcome: reason ? "failed" : "succeeded",
      problem: reason?.code ?? null,
    });
    notices = [...shown(), { ...values, clusterId, at: Date.now() }];
  };
}

function droppedTroubles(cluster: string, dropped: Notice<Dropped>[]): Trouble[] {
  const last = dropped.at(-1);
  if (!last) return [];
  return [
    {
      kind: "schedules-dropped",
      level: "notice",
      since: last.at,
      about: { kind: "cluster", name: cluster },
      phrase: phrase("attention.schedules-dropped", {
        count: dropped.reduce((sum, { count }) => sum + count, 0),
      }),
      causes: dropped
        .slice(-CAUSES_MAX)
        .map(({ kind, by, count }) => phrase(`attention.dropped-${kind}`, { by, count })),
      remedies: [],
    },
  ];
}

/** One item for each kind of work and its object, about the last time. */
function failedTroubles(cluster: string, failed: Notice<Failed>[]): Trouble[] {
  const last = new Map(failed.map((notice) => [`${notice.kind}:${notice.subject}`, notice]));
  return [...last].map(([key, { kind, by, subject, reason, at }]) => ({
    kind: "schedule-failed",
    // With the time, so that an acknowledgement does not hide the next failure.
    incident: `${key}:${at}`,
    level: "notice",
    since: at,
    about: { kind: "cluster", name: cluster },
    phrase: phrase(`attention.not-run-${kind}`, { by, subject }),
    causes: [reason],
    remedies: [],
  }));
}
