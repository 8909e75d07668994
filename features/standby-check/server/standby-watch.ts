import { perObject } from "@/common/remember";
import { MINUTE_MS, SECOND_MS } from "@/common/time-units";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { StandbyCheck } from "@/features/standby-check/protocol";
import { checkGroup } from "@/features/standby-check/server/check-group";
import { dataUnsafe } from "@/features/standby-check/server/data-unsafe";
import { type CheckParts, runningOwner, standbysOf } from "@/features/standby-check/server/group-needs";
import { standbyDiffers } from "@/features/standby-check/server/standby-differs";
import {
  type LastCheck,
  standbyUnchecked,
  uncheckedStandbys,
} from "@/features/standby-check/server/standby-unchecked";
import type { Definition } from "@/protocol/definition";
import type { FeatureParts } from "@/server/feature-parts";
import { requireGroup } from "@/server/operations/steps/member-steps";
import type { Ending } from "@/server/shut-down";

const TICK_MS = SECOND_MS;
/** With the tick, this bounds the load of any number of clusters. */
const AT_ONCE = 4;
/** A service needs some time to settle. Only a standby without a result is checked at once. */
const AFTER_CHANGE_MS = MINUTE_MS;
const EVERY_MS = 15 * MINUTE_MS;
const WHILE_WARNING_MS = 3 * MINUTE_MS;

interface Watched extends LastCheck {
  /** The group's definition when the result was made. */
  subject: string;
  running: Promise<StandbyCheck> | null;
  /** On the monotonic clock. */
  dueAt: number;
  /** Until then, a missing result makes no check due. */
  retryAt: number;
  /** Owner, revision and connected agents. A change makes a check due. */
  situation: string;
}

/** Per console, by cluster and group. Nothing is stored. */
const watchedOf = perObject((_: CheckParts["live"]) => new Map<string, Watched>());
const keyOf = (clusterId: string, group: string) => `${clusterId} ${group}`;

/** By group: its resources and the servers that may run it. A result says nothing about other ones. */
const subjectsOf = perObject(
  (definition: Definition) =>
    new Map(
      groupsOf(definition).map((group) => [
        group.name,
        JSON.stringify([
          group.resources.map(({ type, parameters }) => [type, parameters]),
          standbysOf(definition, group, null).map(({ serverId }) => serverId),
        ]),
      ]),
    ),
);

const lastCheck = (watched: Watched | undefined, definition: Definition, group: string): LastCheck =>
  watched && watched.subject === subjectsOf(definition).get(group)
    ? watched
    : { result: null, failingSince: null };

function watch({ live }: CheckParts, clusterId: string, group: string): Watched {
  const watched = watchedOf(live).get(keyOf(clusterId, group)) ?? {
    result: null,
    failingSince: null,
    subject: "",
    retryAt: 0,
    running: null,
    dueAt: 0,
    situation: "",
  };
  watchedOf(live).set(keyOf(clusterId, group), watched);
  return watched;
}

/** The answer is from a check that began after this call. Callers that wait together share one. */
export async function checkNow(parts: CheckParts, clusterId: string, group: string): Promise<StandbyCheck> {
  requireGroup(parts.clusters.require(clusterId).definition, group);
  const watched = watch(parts, clusterId, group);
  if (watched.running) await watched.running;
  const { definition } = parts.clusters.require(clusterId);
  if (watched.dueAt <= performance.now()) watched.dueAt = performance.now() + EVERY_MS;
  watched.retryAt = performance.now() + AFTER_CHANGE_MS;
  watched.running ??= checkGroup(parts, clusterId, group, watched.result)
    .then((result) => {
      const state = parts.clusters.state(clusterId);
      const hasFailed =
        state?.groups[group]?.owner === result.owner &&
        uncheckedStandbys(state, group, result, Date.now()).length > 0;
      watched.result = result;
      watched.subject = subjectsOf(definition).get(group) ?? "";
      watched.failingSince = hasFailed ? (watched.failingSince ?? Date.now()) : null;
      if (
        result.standbys.some(({ findings }) =>
          findings.some(({ area, level }) => level !== "note" || area === "data"),
        )
      )
        watched.dueAt = Math.min(watched.dueAt, performance.now() + WHILE_WARNING_MS);
      return result;
    })
    .finally(() => {
      watched.running = null;
    });
  return watched.running;
}

export function startStandbyWatch(parts: FeatureParts): Ending[] {
  const all = watchedOf(parts.live);
  parts.clusters.addTroubles(({ cluster, definition, now }) => {
    const watchedAs = (group: string) => all.get(keyOf(cluster.id, group));
    return [
      ...dataUnsafe(Object.keys(cluster.groups), (group) => watchedAs(group)?.result ?? null),
      ...standbyDiffers(cluster, (group) => watchedAs(group)?.result ?? null),
      ...standbyUnchecked(cluster, (group) => lastCheck(watchedAs(group), definition, group), now),
    ];
  });
  const timer = setInterval(() => {
    const places = AT_ONCE - [...all.values()].filter(({ running }) => running).length;
    for (const { clusterId, group } of dueGroups(parts).slice(0, Math.max(0, places)))
      checkNow(parts, clusterId, group).catch((err) =>
        parts.log.warn({ err, group }, "a standby check failed"),
      );
  }, TICK_MS);
  return [["standby checks", () => clearInterval(timer)]];
}

/** The longest overdue first. Forgets groups that are gone. */
function dueGroups(parts: FeatureParts): { clusterId: string; group: string }[] {
  const { clusters, hub, live, operations } = parts;
  const now = performance.now();
  const gone = new Set(watchedOf(live).keys());
  const due = clusters.all().flatMap(({ id: clusterId, definition, revision }) => {
    const state = clusters.state(clusterId);
    const agents = definition.nodes.map(({ serverId }) => hub.isConnected(serverId)).join();
    return groupsOf(definition).flatMap(({ name: group }) => {
      gone.delete(keyOf(clusterId, group));
      const watched = watch(parts, clusterId, group);
      const owner = runningOwner(state, group);
      const situation = `${owner} ${revision} ${agents}`;
      if (watched.situation !== situation)
        Object.assign(watched, { situation, dueAt: now + AFTER_CHANGE_MS, retryAt: 0 });
      const { result } = lastCheck(watched, definition, group);
      const isMissing = state && uncheckedStandbys(state, group, result, Date.now()).length > 0;
      const dueAt = isMissing ? Math.min(watched.dueAt, watched.retryAt) : watched.dueAt;
      const isDue = owner && !watched.running && dueAt <= now && !operations.changeOf(clusterId);
      return isDue ? { clusterId, group, dueAt } : [];
    });
  });
  for (const key of gone) watchedOf(live).delete(key);
  return due.sort((one, other) => one.dueAt - other.dueAt);
}
