import { MINUTE_MS, SECOND_MS } from "@/common/time-units";
import type { Alert, Telling } from "@/features/notifications/server/alert";
import {
  factsOf,
  isNear,
  isPartOf,
  isSame,
  SAME_FAILURE,
} from "@/features/notifications/server/notified-incidents";
import {
  awaitedGroups,
  endOfOutage,
  isOutage,
  noteRecoveries,
  type ServiceOf,
} from "@/features/notifications/server/outages";
import type { Item } from "@/features/notifications/server/seen-items";
import { isInferredCause } from "@/protocol/attention";
import { groupBy } from "@/protocol/group-by";
import type { Incident } from "@/protocol/history";

/** Longer than a usual restart or move. */
const DOWN_AFTER = 8 * SECOND_MS;
/** Longer than reboots and manual changes usually take. */
const AT_RISK_AFTER = 2 * MINUTE_MS;
/** A failover that takes longer is reported as an outage, without waiting for its end. */
const FAILOVER_WITHIN = MINUTE_MS;
/** An operation may stop an application for this long before that is reported. */
const PLANNED_FOR = 5 * MINUTE_MS;
/** Starts on other nodes may still be reported. */
const SETTLED_AFTER = 2 * SECOND_MS;
const FENCED_AFTER = 15 * SECOND_MS;
const UNSETTLED_AFTER = 90 * SECOND_MS;
/** A group that came up a moment ago may still be shown as down. */
const SHOWN_LATE = 10 * SECOND_MS;
/** How long the end of a failure waits for what came with it to end too. */
const WAIT_FOR_RISKS = MINUTE_MS;
/** A failed node that is up so long afterwards is back, even if its incident does not say so. */
const REJOIN_UNRECORDED = MINUTE_MS;
/** Time in which a maintenance window ends the cluster's maintenance, which is a risk itself. */
const AFTER_WINDOW = 30 * SECOND_MS;
/** The third of its kind within this time is flapping, which ends when it was quiet for so long. */
export const FLAPPING_WITHIN = 10 * MINUTE_MS;
const FLAPPING_COUNT = 3;

export interface Seen {
  clusterId: string;
  now: number;
  /** What needs attention now. null: not known, so nothing begins or ends. */
  items: readonly Item[] | null;
  /** Of the last day, in any order. */
  incidents: readonly Incident[];
  nodesUp: ReadonlySet<string>;
  /** Nodes whose agent does not answer. */
  silentNodes: readonly string[];
  /** The cluster reports, has quorum and monitors its resources. Otherwise a warning may be missing although its problem stands. */
  isMonitored: boolean;
  serviceOf: ServiceOf;
  /** Groups that another node could take over now. */
  standby: ReadonlySet<string>;
  /** Times of drills. Failures in them are not reported, only the drill's result. */
  drills: readonly { from: number; to: number }[];
  /** Maintenance windows. Failures in them are reported only if they outlast the window. */
  windows: readonly { from: number; to: number }[];
  /** An operation changes the cluster. Risks may be part of it, and are reported if they remain afterwards. */
  changing: boolean;
  newId: () => string;
}

/** The messages to send about a cluster. Changes the alerts in `known`, and adds new ones to it. */
export function concludeAlerts(known: Alert[], seen: Seen): { changed: Set<Alert>; tellings: Telling[] } {
  const look = new Look(known, seen);
  look.takeRecoveries();
  look.takeIncidents();
  look.takeDown();
  look.takeRisks();
  look.endWhatIsOver();
  return { changed: look.changed, tellings: look.tellings };
}

class Look {
  readonly changed = new Set<Alert>();
  readonly tellings: Telling[] = [];
  /** The level of each item, by its id. */
  readonly #present: ReadonlyMap<string, Item["level"]>;

  constructor(
    private readonly known: Alert[],
    private readonly seen: Seen,
  ) {
    this.#present = new Map(seen.items?.map(({ id, level }) => [id, level]));
    if (seen.items) for (const alert of known) this.#forgetEndedRisks(alert);
  }

  takeRecoveries(): void {
    for (const alert of this.#openOutages())
      if (noteRecoveries(alert, this.seen.serviceOf)) this.changed.add(alert);
  }

  takeIncidents(): void {
    const isNothingDown = this.seen.items !== null && this.#untold("down").length === 0;
    for (const incident of [...this.seen.incidents].sort((a, b) => a.begin - b.begin)) {
      if (this.#isPlanned(incident.begin)) continue;
      const told = this.known.find((alert) => alert.incidents.some((each) => isSame(each, incident)));
      const outage = told ? undefined : this.known.find((alert) => isPartOf(incident, alert));
      if (told || outage) this.#keepIncident(told ?? outage, incident);
      else if (this.#isSettled(incident, isNothingDown)) this.#openIncident(incident);
    }
  }

  takeDown(): void {
    const outages = this.#withoutContinued(this.#untold("down")).filter(
      (item) => !this.#awaitsFailover(item) && !this.#isOperated(item),
    );
    for (const items of this.#dueByCause(outages, DOWN_AFTER)) {
      const alert = this.#open("service-down", "down", items);
      for (const incident of this.seen.incidents)
        if (!this.#isNotified(incident) && isPartOf(incident, alert)) this.#keepIncident(alert, incident);
    }
  }

  takeRisks(): void {
    const { changing, windows, now } = this.seen;
    if (changing || windows.some(({ to }) => now >= to && now - to < AFTER_WINDOW)) return;
    const risks = this.#untold("at-risk").filter((item) => !this.#followsFromAlert(item));
    for (const items of this.#dueByCause(risks, AT_RISK_AFTER)) this.#open("at-risk", "at-risk", items);
  }

  /** The items for one message each: causes of one kind with their consequences, once one of them has lasted long enough. */
  #dueByCause = (items: readonly Item[], afterMs: number): Item[][] =>
    [...groupBy(items, ({ root }) => root.kind).values()].filter((related) =>
      related.some(({ begin }) => this.seen.now - begin >= afterMs),
    );

  endWhatIsOver(): void {
    const { items, now } = this.seen;
    if (!items) return;
    for (const alert of this.known) {
      if (alert.endedAt !== null || !this.#isOver(alert)) continue;
      if (alert.flapping && now - alert.last < FLAPPING_WITHIN) continue;
      alert.endedAt = now;
      this.changed.add(alert);
      // A restarted resource needs no second message.
      const isOverByItself = alert.items.length === 0 && !this.#isNodeLoss(alert) && alert.risks.length === 0;
      if (isOverByItself && !alert.flapping) continue;
      const remaining = items.filter(({ id }) => alert.risks.includes(id)).map(({ phrase }) => phrase);
      const groups = alert.incidents.flatMap((incident) => incident.groups.map(({ name }) => name));
      const standby = [...new Set(groups)].filter((name) => this.seen.standby.has(name));
      const when = isOutage(alert)
        ? endOfOutage(alert, this.seen.serviceOf, now)
        : { at: alert.incidents[0]?.rejoinedAt ?? now };
      this.tellings.push({ alert, part: "end", remaining, standby, ...when });
    }
  }

  /** Items of this level that no alert covers and nobody acknowledged. A risk that became an outage is not covered. */
  #untold(level: Item["level"]): Item[] {
    if (this.#isPlanned(this.seen.now)) return [];
    const notified = new Set<string>();
    for (const { kind, items, risks, endedAt } of this.known) {
      if (level !== "down") for (const id of risks) notified.add(id);
      if (endedAt === null && (level !== "down" || kind === "service-down"))
        for (const id of items) notified.add(id);
    }
    return (this.seen.items ?? []).filter(
      (item) =>
        item.level === level &&
        item.acknowledged === null &&
        !item.lingers &&
        !notified.has(item.id) &&
        !(level === "down" && this.#cameUpJustNow(item)),
    );
  }

  #cameUpJustNow = (item: Item) =>
    this.known.some(
      ({ kind, refusedAt, incidents }) =>
        kind !== "service-down" &&
        this.seen.now - refusedAt < SHOWN_LATE &&
        incidents.some(({ groups }) => groups.some(({ name }) => item.groups.includes(name))),
    );

  #openOutages = () =>
    this.known.filter((alert) => isOutage(alert) && alert.endedAt === null && !alert.flapping);

  /** An outage stays one alert while its cause changes: no power, then no quorum, then old data. Returns the other items. */
  #withoutContinued(items: Item[]): Item[] {
    if (items.length === 0) return items;
    const outages = this.#openOutages().map((alert) => ({ alert, down: new Set(awaitedGroups(alert)) }));
    return items.filter(({ id, groups }) => {
      const continued = outages.find(
        ({ down }) => groups.length > 0 && groups.every((group) => down.has(group)),
      );
      if (!continued) return true;
      continued.alert.items.push(id);
      this.changed.add(continued.alert);
      return false;
    });
  }

  /** The incident of a failover is reported at its end, with the new owners. */
  #awaitsFailover = ({ root }: Item): boolean =>
    root.kind === "failing-over" &&
    this.seen.incidents.some(
      ({ node, begin }) => node === root.about.name && this.seen.now - begin < FAILOVER_WITHIN,
    );

  /** An operation may have stopped the application on purpose. */
  #isOperated({ root, begin }: Item): boolean {
    const { changing, incidents, now } = this.seen;
    const isOfApplication = root.about.kind === "group" || root.about.kind === "resource";
    const hasFailed = incidents.some(({ end }) => end >= begin - SAME_FAILURE);
    return changing && isOfApplication && !hasFailed && now - begin < PLANNED_FOR;
  }

  /** Risks that follow from a reported problem ("Web has no standby") belong to its alert. */
  #followsFromAlert(item: Item): boolean {
    const { root } = item;
    const isExplained = ({ items, risks }: Alert) =>
      !isInferredCause(root) && (items.includes(root.id) || risks.includes(root.id));
    const cameWith = ({ kind, begin, refusedAt }: Alert) =>
      kind !== "at-risk" &&
      (item.fromStart ? refusedAt - item.begin <= SAME_FAILURE : isNear(item.begin, begin));
    const concerns = ({ groups, incidents }: Alert) =>
      incidents.some(({ node }) => root.about.kind === "node" && root.about.name === node) ||
      [...groups, ...incidents.flatMap((incident) => incident.groups.map(({ name }) => name))].some((group) =>
        item.groups.includes(group),
      );
    const alert = this.known.find(
      (each) => each.endedAt === null && (isExplained(each) || (cameWith(each) && concerns(each))),
    );
    if (!alert) return false;
    alert.risks.push(item.id);
    this.changed.add(alert);
    return true;
  }

  #open(kind: Alert["kind"], level: Alert["level"], items: Item[]): Alert {
    const ids = new Set(items.map(({ id }) => id));
    const isConsequence = ({ id, root }: Item) => root.id !== id && ids.has(root.id);
    const causes = items.filter((item) => !isConsequence(item));
    const topic = causes.map(({ about }) => `${about.kind}:${about.name}`).sort();
    return this.#begin({
      kind,
      level,
      topic: `${kind} ${topic.join(" ")}`,
      groups: [...new Set(items.flatMap(({ groups }) => groups))],
      silentNodes: this.seen.silentNodes.filter((node) => !topic.includes(`node:${node}`)),
      incidents: [],
      begin: Math.min(...items.map(({ begin }) => begin)),
      phrases: causes.map(({ phrase }) => phrase),
      causes: [
        ...causes.flatMap((item) => item.causes),
        ...items.filter(isConsequence).map(({ phrase }) => phrase),
      ],
      items: [...ids],
    });
  }

  #openIncident(incident: Incident): void {
    const hasMoved = incident.groups.some(({ from, to }) => to !== null && from !== to);
    const isRestart = incident.kind === "resource" && !hasMoved;
    const wasDown = incident.groups.some(({ outageMs }) => (outageMs ?? 0) >= DOWN_AFTER);
    this.#begin({
      kind: isRestart ? "restart" : "failover",
      level: isRestart ? "notice" : wasDown ? "down" : "at-risk",
      topic: `${incident.kind}:${incident.subject}`,
      begin: incident.begin,
      phrases: [],
      causes: [],
      items: [],
      groups: [],
      incidents: [factsOf(incident)],
    });
  }

  #begin(
    what: Omit<Alert, "id" | "clusterId" | "refusedAt" | "risks" | "count" | "flapping" | "last" | "endedAt">,
  ): Alert {
    const { clusterId, now, newId } = this.seen;
    const alike = this.known.filter(
      ({ topic, last }) => topic === what.topic && Math.abs(what.begin - last) < FLAPPING_WITHIN,
    );
    const flapping = alike.find((alert) => alert.flapping && alert.endedAt === null);
    if (flapping) {
      flapping.count += 1;
      flapping.last = Math.max(flapping.last, what.begin);
      flapping.items = what.items;
      flapping.incidents = [...flapping.incidents, ...what.incidents];
      this.changed.add(flapping);
      return flapping;
    }
    const isFlapping = alike.length + 1 >= FLAPPING_COUNT;
    const alert: Alert = {
      id: newId(),
      clusterId,
      ...what,
      refusedAt: now,
      risks: [],
      endedAt: null,
      last: what.begin,
      count: isFlapping ? alike.length + 1 : 1,
      flapping: isFlapping,
    };
    this.known.push(alert);
    this.changed.add(alert);
    const part = isFlapping ? "again" : "begin";
    this.tellings.push({ alert, part, at: what.begin, remaining: [], standby: [] });
    return alert;
  }

  #isOver(alert: Alert): boolean {
    const { now, nodesUp } = this.seen;
    const stands = (id: string) =>
      isOutage(alert) ? this.#present.get(id) === "down" : this.#present.has(id);
    if (alert.items.some(stands)) return false;
    if (alert.items.length > 0) return this.#isKnownToBeOver(alert);
    const hasRisks = alert.risks.some((id) => this.#present.has(id));
    const node = alert.incidents.findLast(({ kind }) => kind === "node");
    if (!node) return !hasRisks && now - alert.refusedAt >= WAIT_FOR_RISKS;
    if (!nodesUp.has(node.subject)) return false;
    if (node.rejoinedAt === null)
      return !hasRisks && now - Math.max(alert.refusedAt, node.begin) >= REJOIN_UNRECORDED;
    return !hasRisks || now - Math.max(alert.refusedAt, node.rejoinedAt) >= WAIT_FOR_RISKS;
  }

  /** A warning also disappears when the console can no longer see its problem. Unknown is never solved. */
  #isKnownToBeOver(alert: Alert): boolean {
    const { serviceOf, isMonitored, silentNodes } = this.seen;
    if (awaitedGroups(alert).some((group) => serviceOf(group).service === "down")) return false;
    return isOutage(alert) || (isMonitored && silentNodes.every((node) => alert.silentNodes?.includes(node)));
  }

  #isNodeLoss = ({ incidents }: Alert) => incidents.some(({ kind }) => kind === "node");

  #isNotified = (incident: Incident) =>
    this.known.some(({ incidents }) => incidents.some((each) => isSame(each, incident)));

  #isPlanned = (at: number) =>
    [...this.seen.drills, ...this.seen.windows].some(({ from, to }) => at >= from && at <= to);

  #isSettled({ outcome, phases, begin }: Incident, isNothingDown: boolean): boolean {
    const { now } = this.seen;
    const last = Math.max(begin, ...phases.map(({ at }) => at ?? 0));
    if (outcome === "failed-over" || outcome === "restarted") return now - last >= SETTLED_AFTER;
    if (outcome === "fenced" || outcome === "kept-serving") return now - last >= FENCED_AFTER;
    // Outages are reported from the attention list, with their causes. So this only applies if nothing is down.
    return now - begin >= UNSETTLED_AFTER && isNothingDown;
  }

  #keepIncident(alert: Alert | undefined, incident: Incident): void {
    if (!alert) return;
    const facts = factsOf(incident);
    const at = alert.incidents.findIndex((each) => isSame(each, incident));
    if (at >= 0 && JSON.stringify(alert.incidents[at]) === JSON.stringify(facts)) return;
    if (at >= 0) alert.incidents[at] = facts;
    else alert.incidents.push(facts);
    this.changed.add(alert);
  }

  #forgetEndedRisks(alert: Alert): void {
    if (alert.endedAt === null || alert.risks.every((id) => this.#present.has(id))) return;
    alert.risks = alert.risks.filter((id) => this.#present.has(id));
    this.changed.add(alert);
  }
}
