import { MINUTE_MS, SECOND_MS } from "@/common/time-units";
import type { Alert, NotifiedIncident, Telling } from "@/features/notifications/server/alert";
import type { Attention } from "@/protocol/attention";
import type { Incident } from "@/protocol/history";

/** Longer than a usual failover, which is reported as a failover and not as an outage. */
const DOWN_AFTER = 8 * SECOND_MS;
/** Longer than reboots and manual changes usually take. */
const AT_RISK_AFTER = 2 * MINUTE_MS;
/** What begins so soon after a failure belongs to it. */
const SAME_FAILURE = 2 * MINUTE_MS;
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

export type Item = Pick<Attention, "id" | "level" | "about" | "phrase" | "causes" | "acknowledged"> & {
  /** When it began; if it existed before the console started, the time of that start. */
  begin: number;
  /** It existed when the console started. */
  fromStart: boolean;
  /** The group it is about, or that its resource is in. */
  group: string | null;
  /** It disappeared a moment ago and may come back. */
  lingers: boolean;
};

export interface Seen {
  clusterId: string;
  now: number;
  /** What needs attention now. null: not known, so nothing begins or ends. */
  items: readonly Item[] | null;
  /** Of the last day, in any order. */
  incidents: readonly Incident[];
  nodesUp: ReadonlySet<string>;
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
  look.takeIncidents();
  look.takeDown();
  look.takeRisks();
  look.endWhatIsOver();
  return { changed: look.changed, tellings: look.tellings };
}

class Look {
  readonly changed = new Set<Alert>();
  readonly tellings: Telling[] = [];
  readonly #present: ReadonlySet<string>;

  constructor(
    private readonly known: Alert[],
    private readonly seen: Seen,
  ) {
    this.#present = new Set(seen.items?.map(({ id }) => id));
    if (seen.items) for (const alert of known) this.#forgetEndedRisks(alert);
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
    const items = this.#untold("down");
    if (!items.some(({ begin }) => this.seen.now - begin >= DOWN_AFTER)) return;
    const alert = this.#open("service-down", "down", items);
    for (const incident of this.seen.incidents)
      if (!this.#isNotified(incident) && isPartOf(incident, alert)) this.#keepIncident(alert, incident);
  }

  takeRisks(): void {
    const { changing, windows, now } = this.seen;
    if (changing || windows.some(({ to }) => now >= to && now - to < AFTER_WINDOW)) return;
    const risks = this.#untold("at-risk").filter((item) => !this.#cameWithFailure(item));
    if (!risks.some(({ begin }) => this.seen.now - begin >= AT_RISK_AFTER)) return;
    this.#open("at-risk", "at-risk", risks);
  }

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
      const at = alert.incidents[0]?.rejoinedAt ?? now;
      this.tellings.push({ alert, part: "end", at, remaining, standby });
    }
  }

  /** Items of this level that no alert covers and nobody acknowledged. */
  #untold(level: Item["level"]): Item[] {
    if (this.#isPlanned(this.seen.now)) return [];
    const notified = new Set<string>();
    for (const { items, risks, endedAt } of this.known)
      for (const id of endedAt === null ? [...risks, ...items] : risks) notified.add(id);
    return (this.seen.items ?? []).filter(
      (item) =>
        item.level === level &&
        item.acknowledged === null &&
        !item.lingers &&
        !notified.has(item.id) &&
        !(level === "down" && this.#cameUpJustNow(item)),
    );
  }

  #cameUpJustNow = ({ group }: Item) =>
    this.known.some(
      ({ kind, refusedAt, incidents }) =>
        kind !== "service-down" &&
        this.seen.now - refusedAt < SHOWN_LATE &&
        incidents.some(({ groups }) => groups.some(({ name }) => name === group)),
    );

  /** Risks that follow from a reported failure ("Web has no standby") belong to its alert. */
  #cameWithFailure(item: Item): boolean {
    const failure = this.known.find(
      ({ kind, endedAt, begin, refusedAt }) =>
        kind !== "at-risk" &&
        endedAt === null &&
        (item.fromStart ? refusedAt - item.begin <= SAME_FAILURE : isNear(item.begin, begin)),
    );
    if (!failure) return false;
    failure.risks.push(item.id);
    this.changed.add(failure);
    return true;
  }

  #open(kind: Alert["kind"], level: Alert["level"], items: Item[]): Alert {
    const topic = items.map(({ about }) => `${about.kind}:${about.name}`).sort();
    const groups = items.flatMap(({ group }) => group ?? []);
    return this.#begin({
      kind,
      level,
      topic: `${kind} ${topic.join(" ")}`,
      groups,
      incidents: [],
      begin: Math.min(...items.map(({ begin }) => begin)),
      phrases: items.map(({ phrase }) => phrase),
      causes: items.flatMap(({ causes }) => causes),
      items: items.map(({ id }) => id),
    });
  }

  #openIncident(incident: Incident): void {
    const hasMoved = incident.groups.some(({ from, to }) => to !== null && from !== to);
    const isRestart = incident.kind === "resource" && !hasMoved;
    this.#begin({
      kind: isRestart ? "restart" : "failover",
      level: isRestart ? "notice" : "at-risk",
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
    if (alert.items.some((id) => this.#present.has(id))) return false;
    if (alert.items.length > 0) return true;
    const hasRisks = alert.risks.some((id) => this.#present.has(id));
    const node = alert.incidents.findLast(({ kind }) => kind === "node");
    if (!node) return !hasRisks && now - alert.refusedAt >= WAIT_FOR_RISKS;
    if (!nodesUp.has(node.subject)) return false;
    if (node.rejoinedAt === null)
      return !hasRisks && now - Math.max(alert.refusedAt, node.begin) >= REJOIN_UNRECORDED;
    return !hasRisks || now - Math.max(alert.refusedAt, node.rejoinedAt) >= WAIT_FOR_RISKS;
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
    if (outcome === "fenced") return now - last >= FENCED_AFTER;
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

const isNear = (one: number, other: number) => Math.abs(one - other) <= SAME_FAILURE;

/** Reports that come late may change with which event an incident begins. */
const isSame = (told: NotifiedIncident, incident: Incident) =>
  told.id === incident.id ||
  (Math.abs(told.begin - incident.begin) < 30 * SECOND_MS &&
    (told.subject === incident.subject || told.node === incident.node));

/** Whether the incident is the reported outage, or its cause. */
function isPartOf(incident: Incident, { kind, groups, begin, endedAt, incidents }: Alert): boolean {
  if (kind !== "service-down") return false;
  if (groups.length === 0) return isNear(incident.begin, begin);
  // The failure behind an outage may be reported late. Once it is known, the next one is a failure of its own.
  const late = incidents.length === 0 ? 10 * SECOND_MS : 0;
  return (
    incident.groups.some(({ name }) => groups.includes(name)) &&
    incident.begin <= (endedAt ?? Number.POSITIVE_INFINITY) + late &&
    incident.end >= begin - 10 * SECOND_MS
  );
}

const factsOf = ({
  id,
  kind,
  subject,
  node,
  network,
  begin,
  rejoinedAt,
  groups,
}: Incident): NotifiedIncident => ({
  id,
  kind,
  subject,
  node,
  network,
  begin,
  rejoinedAt,
  groups: groups.map(({ name, from, to, outageMs }) => ({ name, from, to, outageMs })),
});
