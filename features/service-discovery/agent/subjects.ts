import type { WatchedResource } from "@/agent/process-watch/watched-resources";
import { starts } from "@/features/service-discovery/agent/container-starts";
import type { Container } from "@/features/service-discovery/agent/host/containers";
import { type Process, withDescendants } from "@/features/service-discovery/agent/host/processes";
import type { Survey } from "@/features/service-discovery/agent/host/survey";
import type { Unit } from "@/features/service-discovery/agent/host/units";
import { groupBy } from "@/protocol/group-by";

/** A service before it is examined. */
export interface Subject {
  id: string;
  processes: Process[];
  unit?: Unit;
  container?: Container;
  resource?: WatchedResource;
}

/** Active sockets, timers and path units. */
export const triggersOf = (unit: Unit, { units }: Survey): Unit[] =>
  units.filter(
    (each) => !each.id.endsWith(".service") && each.isActive && each.words("Triggers").includes(unit.id),
  );

/** Containers, and services that run or wait for their first client. */
export function subjectsOf(survey: Survey): Subject[] {
  const { units, containers, processes } = survey;
  const runners = containers.map((container) =>
    units.find((unit) => unit.isActive && starts(unit, container)),
  );
  const ofContainers = containers.map((container, index): Subject => {
    const isAlone = runners.filter((each) => each === runners[index]).length === 1;
    const unit = isAlone ? runners[index] : undefined;
    const id = unit?.id ?? `${container.engine}:${container.Name}`;
    return { id, unit, container, processes: withDescendants([container.State.Pid], processes) };
  });
  const contained = new Set(ofContainers.flatMap((each) => each.processes));
  const byUnit = groupBy(
    processes.filter((each) => !contained.has(each)),
    ({ unit }) => unit,
  );
  const ofUnits = units.flatMap((unit): Subject[] => {
    if (!unit.id.endsWith(".service") || runners.includes(unit)) return [];
    const triggers = triggersOf(unit, survey);
    const isJob = !unit.isActive && triggers.some(({ id }) => id.endsWith(".timer"));
    const isThere = byUnit.has(unit.id) || triggers.some(({ id }) => id.endsWith(".socket"));
    return isThere && !isJob ? [{ id: unit.id, unit, processes: byUnit.get(unit.id) ?? [] }] : [];
  });
  return [...ofContainers, ...ofUnits];
}
