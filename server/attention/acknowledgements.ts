import { DAY_MS } from "@/common/time-units";
import { type Attention, isInferredCause } from "@/protocol/attention";
import { type AttentionLevel, attentionLevelSchema } from "@/protocol/attention-level";
import { problemError } from "@/protocol/phrase";
import type { Database } from "@/server/database/database";
import type { Log } from "@/server/log";

type Acknowledged = NonNullable<Attention["acknowledged"]>;
interface Kept {
  shown: Acknowledged;
  /** The item's level and statement when it was acknowledged. */
  level: AttentionLevel;
  said: string;
  /** When the item left the list; null: it is on it. */
  goneSince: number | null;
}

/** An item that returns within this time is still acknowledged. */
const GONE_MS = 60_000;
/** Longer than a failover stays on the list. */
const READ_KEPT_MS = 30 * DAY_MS;
const isFailover = (item: string) => item.startsWith("failover:");

/** These values change all the time. A change of them alone does not end an acknowledgement. */
const measured = ["megabytes", "seconds"];
const statementOf = ({ phrase: { code, params } }: Attention) =>
  JSON.stringify([code, Object.entries(params).filter(([name]) => !measured.includes(name))]);

/** Acknowledgements of attention items: in the database, and in memory for the live state. */
export class Acknowledgements {
  readonly #kept = new Map<string, Map<string, Kept>>();

  constructor(
    private readonly database: Database,
    private readonly log: Log,
  ) {}

  /** Call this once, before the first state is merged. */
  async load(now: number): Promise<void> {
    await this.database.prisma.acknowledgement.deleteMany({
      where: { item: { startsWith: "failover:" }, at: { lt: new Date(now - READ_KEPT_MS) } },
    });
    for (const row of await this.database.prisma.acknowledgement.findMany()) {
      const { by, reason, said } = row;
      const shown = { by, reason, at: row.at.getTime(), until: row.until?.getTime() ?? null };
      const level = attentionLevelSchema.catch("notice").parse(row.level);
      this.#of(row.clusterId).set(row.item, { shown, level, said, goneSince: null });
    }
  }

  /** @throws ProblemError `attention.past` */
  async acknowledge(
    clusterId: string,
    item: Attention,
    { by, reason, until, at: now }: Acknowledged,
  ): Promise<void> {
    if (until !== null && until <= now) throw past();
    this.database.require();
    const said = statementOf(item);
    const row = { by, reason, at: new Date(now), until: until === null ? null : new Date(until) };
    await this.database.prisma.acknowledgement.upsert({
      where: { clusterId_item: { clusterId, item: item.id } },
      create: { ...row, clusterId, item: item.id, level: item.level, said },
      update: { ...row, level: item.level, said },
    });
    const shown = { by, reason, at: now, until };
    this.#of(clusterId).set(item.id, { shown, level: item.level, said, goneSince: null });
  }

  async withdraw(clusterId: string, item: string): Promise<void> {
    this.database.require();
    await this.database.prisma.acknowledgement.deleteMany({ where: { clusterId, item } });
    this.#kept.get(clusterId)?.delete(item);
  }

  forgetCluster(clusterId: string): void {
    this.#kept.delete(clusterId);
  }

  /**
   * Moves acknowledged items to the end of the list, and leaves out failovers that are marked as read. `known`: the cluster
   * reports its state, so a missing item means that the problem is over.
   */
  applyTo(clusterId: string, items: readonly Attention[], now: number, known: boolean): Attention[] {
    const kept = this.#kept.get(clusterId);
    if (!kept || kept.size === 0) return [...items];
    for (const [id, one] of kept) {
      const item = items.find((each) => each.id === id);
      if (!this.#holds(id, one, item, now, known)) this.#forget(clusterId, id, one);
    }
    const inferred = new Set(items.filter(isInferredCause).map(({ id }) => id));
    const shown = items.map((item) => withAcknowledgement(item, kept, inferred));
    return [
      ...shown.filter(({ acknowledged }) => acknowledged === null),
      ...shown.filter(({ acknowledged, kind }) => acknowledged !== null && kind !== "failover"),
    ];
  }

  #holds(id: string, kept: Kept, item: Attention | undefined, now: number, known: boolean): boolean {
    if (isFailover(id)) return true;
    const { until } = kept.shown;
    if (until !== null && now >= until) return false;
    if (item) {
      kept.goneSince = null;
      const levels = attentionLevelSchema.options;
      if (levels.indexOf(item.level) < levels.indexOf(kept.level)) return false;
      return until !== null || statementOf(item) === kept.said;
    }
    if (!known) return true;
    kept.goneSince ??= now;
    return until !== null || now - kept.goneSince < GONE_MS;
  }

  #forget(clusterId: string, item: string, { shown }: Kept): void {
    this.#kept.get(clusterId)?.delete(item);
    this.database.prisma.acknowledgement
      // Not a newer one that is being stored now.
      .deleteMany({ where: { clusterId, item, at: new Date(shown.at) } })
      .catch((error) => this.log.warn({ error, item }, "an acknowledgement that ended was not deleted"));
  }

  #of(clusterId: string): Map<string, Kept> {
    const found = this.#kept.get(clusterId) ?? new Map<string, Kept>();
    this.#kept.set(clusterId, found);
    return found;
  }
}

/** The acknowledgement of a cause covers the risks that are known to follow from it. Other consequences are listed apart. */
function withAcknowledgement(
  item: Attention,
  kept: ReadonlyMap<string, Kept>,
  inferred: ReadonlySet<string>,
): Attention {
  const own = kept.get(item.id)?.shown ?? null;
  const ofCause = kept.get(item.causedBy ?? "")?.shown ?? null;
  if (own || !ofCause) return { ...item, acknowledged: own };
  const { causedBy = "", ...apart } = item;
  return item.level === "down" || inferred.has(causedBy) ? apart : { ...item, acknowledged: ofCause };
}

const past = () => problemError({ code: "attention.past" });
