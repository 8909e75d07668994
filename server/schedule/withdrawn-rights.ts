import { z } from "zod";
import type { OperationType } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { type Rights, suffices } from "@/protocol/role-order";
import { operationRules } from "@/server/access/access-table";
import type { Trouble } from "@/server/attention/situation";
import type { FeatureParts } from "@/server/feature-parts";
import { repeat } from "@/server/repeat";
import type { Ending } from "@/server/shut-down";

const ACTION = "schedule.drop";
const LOOK_EVERY_MS = 2000;
const SHOWN_MS = 7 * 24 * 3_600_000;
const CAUSES_MAX = 10;

const droppedSchema = z.object({
  kind: z.enum(["windows", "drills", "moves", "updates"]),
  by: z.string(),
  count: z.number(),
});
type Dropped = z.infer<typeof droppedSchema> & { clusterId: string | null; at: number };

/** A user or token with work planned in a cluster. */
interface Creator {
  clusterId: string;
  by: string;
}

/** One kind of work that is planned and has not begun. */
export interface Schedules {
  kind: Dropped["kind"];
  /** Its creator must keep the role for this operation. */
  needs: OperationType;
  creators(): Promise<Creator[]>;
  /** Deletes what this creator has planned. Returns how many. */
  drop(creator: Creator): Promise<number>;
}

/** Deletes planned work whose creator has lost the role. The audit records it, and the attention list shows it for a week. */
export async function dropOrphanedSchedules(parts: FeatureParts, all: readonly Schedules[]): Promise<Ending> {
  let dropped = await readDropped(parts);
  parts.clusters.addTroubles(({ cluster }) =>
    troublesOf(
      cluster.name,
      dropped.filter(({ clusterId }) => clusterId === cluster.id),
    ),
  );
  return repeat("orphaned schedules", LOOK_EVERY_MS, parts, async () => {
    dropped = dropped.filter(({ at }) => at > Date.now() - SHOWN_MS);
    const known = new Map<string, Rights>();
    for (const { kind, needs, creators, drop } of all)
      for (const { clusterId, by } of await creators()) {
        const rights = known.get(by) ?? (await rightsOf(parts, by));
        known.set(by, rights);
        if (suffices(rights, operationRules[needs], clusterId)) continue;
        const count = await drop({ clusterId, by });
        if (count === 0) continue;
        await record(parts, clusterId, { kind, by, count });
        dropped.push({ kind, by, count, clusterId, at: Date.now() });
      }
  });
}

const rightsOf = async ({ apiTokens, people }: FeatureParts, name: string): Promise<Rights> =>
  (await apiTokens.holderNamed(name))?.user.rights ?? people.people.rightsOf(name);

const record = ({ audit }: FeatureParts, clusterId: string, values: z.infer<typeof droppedSchema>) =>
  audit.record({
    user: values.by,
    address: "",
    action: ACTION,
    clusterId,
    operationId: null,
    subject: "",
    values: JSON.stringify(values),
    reason: "",
    outcome: "succeeded",
    problem: null,
  });

/** The audit is also the record from which the notices return after a restart. */
async function readDropped({ database }: FeatureParts): Promise<Dropped[]> {
  const rows = await database.prisma.auditEntry.findMany({
    where: { action: ACTION, at: { gt: new Date(Date.now() - SHOWN_MS) } },
    orderBy: { id: "asc" },
  });
  return rows.map(({ values, clusterId, at }) => ({
    ...droppedSchema.parse(JSON.parse(values)),
    clusterId,
    at: at.getTime(),
  }));
}

function troublesOf(cluster: string, dropped: Dropped[]): Trouble[] {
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
