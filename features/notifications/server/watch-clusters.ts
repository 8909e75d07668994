import { randomUUID } from "node:crypto";
import { DAY_MS } from "@/common/time-units";
import type { WindowsOf } from "@/features/maintenance-windows/protocol";
import type { PlannedFailure, ReadPlannedFailures } from "@/features/notifications/protocol";
import { type Alert, alertSchema, isStillNeeded, type Telling } from "@/features/notifications/server/alert";
import type { ChannelStore, OpenChannel } from "@/features/notifications/server/channel-store";
import { concludeAlerts } from "@/features/notifications/server/conclude-alerts";
import { emergencyOf } from "@/features/notifications/server/emergency";
import { failedDrill } from "@/features/notifications/server/failed-drill";
import { fencerOf } from "@/features/notifications/server/notified-incidents";
import { dueAt } from "@/features/notifications/server/quiet-hours";
import { renderMessage } from "@/features/notifications/server/render-message";
import { SeenItems } from "@/features/notifications/server/seen-items";
import { settledService } from "@/features/notifications/server/settled-service";
import { isProtected, verdictOf } from "@/protocol/application-health";
import { mainGroupOf } from "@/protocol/application-service";
import { attentionLevelSchema } from "@/protocol/attention-level";
import type { ClusterState } from "@/protocol/console-state";
import type { Incident } from "@/protocol/history";
import type { FeatureParts } from "@/server/feature-parts";
import { repeat } from "@/server/repeat";
import type { Ending } from "@/server/shut-down";

const LOOK_EVERY = 1000;
/** Also without new events, in case a reading missed what was stored late. */
const READ_EVERY = 10_000;
/** Nodes record the last of a drill after its end. */
const AFTER_DRILL = 15_000;
/** Each look compares every incident with every alert. */
const INCIDENTS_AT_ONCE = 200;
/** Beyond it, a cluster's incidents are not read any more. Its outages and risks are still notified. */
const ALERTS_PER_DAY = 500;

/** Stands for the console itself where an alert names its cluster. */
const CONSOLE = "00000000-0000-0000-0000-000000000000";

interface Watched {
  items: SeenItems;
  incidents: Incident[];
  drills: PlannedFailure[];
  /** The cluster's recent incidents at the time of reading: another array after each event that matters. */
  recent: readonly Incident[];
  /** An operation was running, which may be a drill. */
  wasChanging: boolean;
  readAt: number;
}
type Parts = Pick<FeatureParts, "database" | "live" | "clusters" | "log" | "operations">;

/** Looks at every cluster each second, and puts a message into the outbox for each thing that broke and for its end. */
export class ClusterWatch {
  readonly close: Ending[1];
  readonly #startedAt = Date.now();
  readonly #watched = new Map<string, Watched>();
  readonly #ofConsole = new SeenItems(this.#startedAt);
  /** By cluster id. */
  #alerts: Map<string, Alert[]> | null = null;

  constructor(
    private readonly parts: Parts,
    private readonly channels: ChannelStore,
    private readonly planned: ReadPlannedFailures,
    private readonly windowsOf: WindowsOf,
  ) {
    [, this.close] = repeat("notifications", LOOK_EVERY, parts, () =>
      this.#lookAtAll().catch((error) => {
        // Starts again from the stored alerts, as the changed ones were not saved.
        this.#alerts = null;
        throw error;
      }),
    );
  }

  async #lookAtAll(): Promise<void> {
    this.#alerts ??= await this.#readAlerts();
    const alerts = this.#alerts;
    const failures: unknown[] = [];
    const { clusters } = this.parts.live.current;
    for (const id of this.#watched.keys()) if (!(id in clusters)) this.#watched.delete(id);
    // An emergency's alert outlives its cluster, or the emergency would be reported again.
    const isReported = (alert: Alert) => alert.kind === "emergency" && isStillNeeded(alert, Date.now());
    for (const [id, known] of alerts)
      if (id !== CONSOLE && !(id in clusters) && !known.some(isReported)) alerts.delete(id);
    // One such reading per look, however many clusters there are.
    const [due, overdue] =
      [...this.#watched].find(([, { readAt }]) => Date.now() - readAt >= READ_EVERY) ?? [];
    // Also if the reading fails: the other clusters must get their turn.
    if (overdue) overdue.readAt = Date.now();
    for (const cluster of Object.values(clusters))
      if (!cluster.creation)
        await this.#look(cluster, alerts, cluster.id === due).catch((error) => failures.push(error));
    await this.#lookAtConsole(alerts).catch((error) => failures.push(error));
    await this.#lookAtEmergencies(alerts).catch((error) => failures.push(error));
    if (failures.length > 0) throw new AggregateError(failures, "some clusters could not be looked at");
  }

  async #look(cluster: ClusterState, alerts: Map<string, Alert[]>, isDue: boolean): Promise<void> {
    const now = Date.now();
    const known = [...(alerts.get(cluster.id) ?? [])];
    const isFlood = known.filter(({ begin }) => begin > now - DAY_MS).length >= ALERTS_PER_DAY;
    const watched = await this.#read(cluster.id, now, { isDue, isFlood });
    const nodes = Object.values(cluster.nodes);
    const up = nodes.filter(({ state }) => state === "up");
    const { changed, tellings } = concludeAlerts(known, {
      clusterId: cluster.id,
      now,
      newId: randomUUID,
      items: watched.items.look(cluster, now),
      incidents: isFlood ? [] : watched.incidents.slice(0, INCIDENTS_AT_ONCE),
      nodesUp: new Set(up.map(({ name }) => name)),
      silentNodes: nodes.filter(({ agent }) => agent !== "connected").map(({ name }) => name),
      isMonitored: cluster.quorum?.quorate === true && !cluster.maintenance,
      serviceOf: (group) => settledService(cluster, group),
      standby: new Set(
        Object.keys(cluster.groups).filter((group) =>
          isProtected(verdictOf(cluster, mainGroupOf(cluster, group))),
        ),
      ),
      changing: this.parts.operations.changeOf(cluster.id) !== null,
      windows: this.windowsOf(cluster.id),
      drills: watched.drills
        .filter(({ causedFailure }) => causedFailure)
        .map(({ startedAt, endedAt }) => ({
          from: startedAt,
          to: (endedAt ?? now) + AFTER_DRILL,
        })),
    });
    for (const drill of watched.drills) {
      const telling = failedDrill(drill, cluster.id, now);
      if (!telling || known.some(({ id }) => id === drill.id)) continue;
      known.push(telling.alert);
      changed.add(telling.alert);
      tellings.push(telling);
    }
    if (changed.size === 0) return;
    const operations = Object.values(this.parts.live.current.operations).filter(
      ({ clusterId }) => clusterId === cluster.id,
    );
    for (const incident of tellings.flatMap(({ alert }) => alert.incidents))
      incident.fencedBy = fencerOf(incident, operations);
    await this.#keep([...changed], tellings, cluster.name);
    alerts.set(
      cluster.id,
      known.filter((alert) => isStillNeeded(alert, now)),
    );
  }

  /** Problems of the console itself, such as a failed backup. */
  async #lookAtConsole(alerts: Map<string, Alert[]>): Promise<void> {
    const now = Date.now();
    const known = [...(alerts.get(CONSOLE) ?? [])];
    const { attention } = this.parts.live.current;
    const { changed, tellings } = concludeAlerts(known, {
      clusterId: CONSOLE,
      now,
      newId: randomUUID,
      items: this.#ofConsole.look({ state: "up", attention, resources: {}, applications: {} }, now),
      incidents: [],
      drills: [],
      windows: [],
      nodesUp: new Set(),
      silentNodes: [],
      isMonitored: true,
      serviceOf: () => ({ service: "off", since: null }),
      standby: new Set(),
      changing: false,
    });
    if (changed.size === 0) return;
    await this.#keep([...changed], tellings, "Understudy");
    alerts.set(
      CONSOLE,
      known.filter((alert) => isStillNeeded(alert, now)),
    );
  }

  /** Apart from the clusters, because an emergency may have destroyed its own. */
  async #lookAtEmergencies(alerts: Map<string, Alert[]>): Promise<void> {
    const now = Date.now();
    const { operations, clusters } = this.parts.live.current;
    for (const operation of Object.values(operations)) {
      const clusterId = operation.clusterId ?? "";
      const known = alerts.get(clusterId) ?? [];
      const telling = now - operation.requestedAt < DAY_MS && emergencyOf(operation, known, now);
      if (!telling) continue;
      await this.#keep([telling.alert], [telling], clusters[clusterId]?.name ?? operation.subject);
      alerts.set(clusterId, [...known, telling.alert]);
    }
  }

  async #read(
    clusterId: string,
    now: number,
    { isDue, isFlood }: { isDue: boolean; isFlood: boolean },
  ): Promise<Watched> {
    const { clusters, operations } = this.parts;
    const recent = clusters.incidents(clusterId);
    const isChanging = operations.changeOf(clusterId) !== null;
    const known = this.#watched.get(clusterId);
    if (known?.recent === recent && !known.wasChanging && !isChanging && !isDue) return known;
    const since = now - DAY_MS;
    // Read as the history reads them, so that the figures are the same.
    const incidents = isFlood ? [] : await clusters.readIncidents(clusters.require(clusterId), {});
    const watched = {
      recent,
      wasChanging: isChanging,
      readAt: now,
      items: known?.items ?? new SeenItems(this.#startedAt),
      incidents: incidents.filter(({ begin }) => begin > since),
      drills: (await this.planned(clusterId)).filter(({ startedAt }) => startedAt > since),
    };
    // The cluster that was read longest ago comes first.
    this.#watched.delete(clusterId);
    this.#watched.set(clusterId, watched);
    return watched;
  }

  async #readAlerts(): Promise<Map<string, Alert[]>> {
    const { notificationAlert } = this.parts.database.prisma;
    const rows = await notificationAlert.findMany({
      where: { OR: [{ endedAt: null }, { begin: { gt: new Date(Date.now() - 2 * DAY_MS) } }] },
    });
    const alerts = new Map<string, Alert[]>();
    for (const alert of rows.flatMap((row) => alertSchema.safeParse(row.alert).data ?? []))
      alerts.set(alert.clusterId, [...(alerts.get(alert.clusterId) ?? []), alert]);
    return alerts;
  }

  /** Stores alerts and their messages in one transaction, so that no message is lost or queued twice. */
  async #keep(alerts: Alert[], tellings: Telling[], cluster: string): Promise<void> {
    const { prisma } = this.parts.database;
    const channels = tellings.length > 0 ? await this.channels.enabled() : [];
    const told =
      channels.length === 0
        ? []
        : await prisma.notificationDelivery.findMany({
            where: { alertId: { in: tellings.map(({ alert }) => alert.id) } },
            select: { alertId: true, channelId: true },
          });
    const begun = new Set(told.map(({ alertId, channelId }) => `${alertId} ${channelId}`));
    const deliveries: ReturnType<typeof deliveryOf>[] = [];
    for (const telling of tellings)
      for (const channel of channels) {
        const key = `${telling.alert.id} ${channel.id}`;
        if (!isFor(channel, telling, begun.has(key))) continue;
        // Its end may be among these messages too: a node can be back before its failure is reported.
        begun.add(key);
        deliveries.push(deliveryOf(channel, telling, cluster));
      }
    await prisma.$transaction([
      // Prisma takes milliseconds to prepare each upsert, and a failure can begin hundreds of alerts.
      prisma.notificationAlert.deleteMany({ where: { id: { in: alerts.map(({ id }) => id) } } }),
      prisma.notificationAlert.createMany({ data: alerts.map(rowOf) }),
      prisma.notificationDelivery.createMany({ data: deliveries, skipDuplicates: true }),
    ]);
  }
}

const rowOf = (alert: Alert) => ({
  id: alert.id,
  clusterId: alert.clusterId,
  begin: new Date(alert.begin),
  endedAt: alert.endedAt === null ? null : new Date(alert.endedAt),
  alert,
});

const levels = attentionLevelSchema.options;
type Ruled = Pick<OpenChannel, "id" | "rule">;

/** A recovery goes to the channels that got the beginning. */
function isFor({ rule }: Ruled, { alert, part }: Telling, gotBegin: boolean): boolean {
  if (part === "end") return gotBegin && rule.kinds.includes("recovered");
  return (
    (rule.clusters === null || rule.clusters.includes(alert.clusterId)) &&
    levels.indexOf(alert.level) <= levels.indexOf(rule.level) &&
    (alert.kind === "emergency" ||
      rule.kinds.includes(alert.kind) ||
      (alert.level === "down" && rule.kinds.includes("service-down")))
  );
}

function deliveryOf({ id: channelId, rule }: Ruled, telling: Telling, cluster: string) {
  const { alert, part, at } = telling;
  const due = new Date(dueAt(rule, alert.level, Date.now()));
  return {
    id: randomUUID(),
    channelId,
    alertId: alert.id,
    part,
    clusterId: alert.clusterId === CONSOLE ? null : alert.clusterId,
    kind: part === "end" ? "recovered" : alert.kind,
    level: alert.level,
    ...renderMessage(telling, cluster, rule),
    at: new Date(at),
    dueAt: due,
    nextAttemptAt: due,
    state: "waiting",
  };
}
