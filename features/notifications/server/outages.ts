import type { Alert, Telling } from "@/features/notifications/server/alert";
import type { Service } from "@/protocol/application-service";

/** Whether a group serves its clients, and since when it has been in its state. */
export type ServiceOf = (group: string) => { service: Service; since: number | null };

export const isOutage = ({ kind, groups }: Alert): boolean => kind === "service-down" && groups.length > 0;

/** The groups of an alert that have not come back since it began. */
export const awaitedGroups = ({ groups, servedAt = {} }: Alert): string[] =>
  groups.filter((group) => !Object.hasOwn(servedAt, group));

/** Notes the groups that came back while others are still down: their next outage is another one. Returns whether there were any. */
export function noteRecoveries(alert: Alert, serviceOf: ServiceOf): boolean {
  const awaited = awaitedGroups(alert);
  const back = awaited.flatMap((group) => {
    const { service, since } = serviceOf(group);
    return service === "serving" && since !== null && since > alert.begin ? [[group, since] as const] : [];
  });
  if (back.length === 0 || back.length === awaited.length) return false;
  alert.servedAt = { ...alert.servedAt, ...Object.fromEntries(back) };
  return true;
}

export function endOfOutage(
  alert: Alert,
  serviceOf: ServiceOf,
  now: number,
): Pick<Telling, "at" | "servingSince"> {
  const ends = awaitedGroups(alert).map((group) => {
    const { service, since } = serviceOf(group);
    return [group, service === "off" ? null : since !== null && since > alert.begin ? since : now] as const;
  });
  const at = ends.reduce((latest, [, end]) => Math.max(latest, end ?? now), alert.begin);
  return { at, servingSince: { ...Object.fromEntries(ends), ...alert.servedAt } };
}
