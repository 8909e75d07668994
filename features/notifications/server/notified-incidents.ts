import { MINUTE_MS, SECOND_MS } from "@/common/time-units";
import type { Alert, NotifiedIncident } from "@/features/notifications/server/alert";
import type { Incident } from "@/protocol/history";
import type { Operation } from "@/protocol/operation";

/** What begins so soon after a failure may belong to it. */
export const SAME_FAILURE = 2 * MINUTE_MS;

export const isNear = (one: number, other: number): boolean => Math.abs(one - other) <= SAME_FAILURE;

/** An instance of a clone failed without an outage. The loss of its node soon after is another incident. */
const isOfInstance = ({ kind, groups }: NotifiedIncident): boolean =>
  kind === "resource" && groups.length === 0;

/** Reports that come late may change with which event an incident begins. */
export const isSame = (told: NotifiedIncident, incident: Incident): boolean =>
  told.id === incident.id ||
  (isOfInstance(told) === isOfInstance(incident) &&
    Math.abs(told.begin - incident.begin) < 30 * SECOND_MS &&
    (told.subject === incident.subject || told.node === incident.node));

/** Whether the incident is the reported outage, or its cause. */
export function isPartOf(incident: Incident, alert: Alert): boolean {
  const { kind, groups, begin, endedAt, incidents, servedAt = {} } = alert;
  if (kind !== "service-down") return false;
  if (groups.length === 0) return isNear(incident.begin, begin);
  // The failure behind an outage may be reported late. Once it is known, the next one is a failure of its own.
  const late = incidents.length === 0 ? 10 * SECOND_MS : 0;
  if (incident.begin > (endedAt ?? Number.POSITIVE_INFINITY) + late) return false;
  if (incident.end < begin - 10 * SECOND_MS) return false;
  const down = new Set(
    groups.filter((group) => (servedAt[group] ?? Number.POSITIVE_INFINITY) > incident.begin),
  );
  return incident.groups.some(({ name, partOf }) => down.has(partOf ?? name));
}

export function factsOf(incident: Incident): NotifiedIncident {
  const { id, kind, subject, node, network, begin, rejoinedAt } = incident;
  const groups = incident.groups
    .filter(({ partOf }) => partOf === undefined)
    .map(({ name, from, to, outageMs, waited }) => ({ name, from, to, outageMs, ...(waited && { waited }) }));
  return { id, kind, subject, node, network, begin, rejoinedAt, groups };
}

/** Who fenced the node on purpose. A node that was lost before the request has failed by itself. */
export const fencerOf = (
  { kind, subject, begin }: Pick<NotifiedIncident, "kind" | "subject" | "begin">,
  operations: readonly Pick<Operation, "type" | "subject" | "state" | "requestedAt" | "requestedBy">[],
): string | undefined =>
  operations.find(
    (each) =>
      kind === "node" &&
      each.type === "node.fence" &&
      each.subject === subject &&
      (each.state === "running" || each.state === "succeeded") &&
      each.requestedAt <= begin &&
      isNear(each.requestedAt, begin),
  )?.requestedBy;
