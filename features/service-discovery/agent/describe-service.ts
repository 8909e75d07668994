import { composeUnitsOf } from "@/features/service-discovery/agent/container-starts";
import { usedBy } from "@/features/service-discovery/agent/examine";
import type { Content, Findings } from "@/features/service-discovery/agent/findings";
import { composeLabel } from "@/features/service-discovery/agent/host/containers";
import type { Owners } from "@/features/service-discovery/agent/host/packages";
import { fitted, needsOf } from "@/features/service-discovery/agent/needs";
import { isWithin, outermost } from "@/features/service-discovery/agent/places";
import { triggersOf } from "@/features/service-discovery/agent/subjects";
import { type FoundService, foundServiceSchema } from "@/features/service-discovery/protocol";
import { MAX_ENTRIES } from "@/protocol/service-needs";

function nameOf({ name, subject: { id, unit, container, resource } }: Findings): string {
  const instance = /@(.+)\.service$/.exec(id)?.[1];
  if (name) return instance ? `${name} ${instance}` : name;
  // systemd-run describes a unit with its command line.
  const description = unit?.value("Transient") === "no" ? unit.value("Description") : "";
  return (
    container?.Name ?? (description.replace(/^Cluster Controlled /, "").slice(0, 200) || resource?.name || id)
  );
}

function startersOf({ subject: { unit, container }, survey }: Findings): string[] {
  if (unit) {
    const services = unit
      .words("WantedBy", "RequiredBy")
      .filter((id) => id.endsWith(".service") && unit.words("PartOf").includes(id));
    return [...triggersOf(unit, survey).map(({ id }) => id), ...services];
  }
  return container ? composeUnitsOf(container, survey.units).map(({ id }) => id) : [];
}

/** A folder with a database further down counts as that database's. */
const contentOf = ({ data }: Findings, folder: string): Content =>
  [...data].find(([path, content]) => content !== "files" && isWithin(path, folder))?.[1] ?? "files";

/** All that leaves the server about a service. */
export function describeService(
  found: Findings,
  all: readonly Findings[],
  owners: Owners | null,
  sizes: ReadonlyMap<string, number>,
): FoundService {
  const { id, unit, container, resource } = found.subject;
  const { shape } = foundServiceSchema;
  const used = usedBy(found, all);
  const data = outermost(found.data.keys()).map((path) => ({
    path,
    bytes: sizes.get(path) ?? null,
    content: contentOf(found, path),
    sharedWith: all
      .filter(
        (other) =>
          other !== found &&
          [...other.data.keys()].some((each) => isWithin(each, path) || isWithin(path, each)),
      )
      .map(({ subject }) => subject.id),
  }));
  return {
    id,
    name: nameOf(found),
    unit: fitted([found], shape.unit, [unit?.id ?? null])[0] ?? null,
    container: container
      ? { engine: container.engine, name: container.Name, composeProject: composeLabel(container, "project") }
      : null,
    ...(found.obstacle && { containerObstacle: found.obstacle }),
    startedBy: fitted([found], shape.startedBy.element, startersOf(found)),
    isSystem: found.isSystem,
    isRunByCluster: resource !== undefined,
    // A web server's site contains the uploads of its PHP pool, which may run as another user.
    needs: needsOf(
      [found],
      owners,
      [found, ...used].flatMap((each) => [...each.data.keys()]),
    ),
    data: fitted([found], shape.data.element, data),
    jobs: fitted([found], shape.jobs.element, found.jobs),
    talksTo: used.map(({ subject }) => subject.id).sort(),
    // Last, because the lists above add gaps.
    gaps: found.gaps.slice(-MAX_ENTRIES),
  };
}
