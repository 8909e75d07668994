import { type Container, composeLabel } from "@/features/service-discovery/agent/host/containers";
import type { Unit } from "@/features/service-discovery/agent/host/units";
import { unitOfContainer } from "@/protocol/container";

const SHORT_ID = 12;

export const hasIdOf = (text: string, { Id }: Container): boolean => text.includes(Id.slice(0, SHORT_ID));

const calls = (command: string, { engine }: Container, verbs: string) =>
  new RegExp(`\\b${engine} (container )?(${verbs}) `).test(command);

function names(command: string, container: Container): boolean {
  return command.split(/[\s=]/).includes(container.Name) || hasIdOf(command, container);
}

/** Whether this unit starts the container, and not through Compose. */
export const starts = (unit: Unit, container: Container): boolean =>
  [
    container.Config.Labels?.PODMAN_SYSTEMD_UNIT,
    unitOfContainer({ ...container, name: container.Name }),
  ].includes(unit.id) ||
  unit.commands.some((command) => calls(command, container, "run|start") && names(command, container));

/** Its unit creates the container at each start. */
export function isMadeBy(unit: Unit | undefined, container: Container): boolean {
  const calling = (verbs: string) =>
    unit?.commands.filter((command) => calls(command, container, verbs)) ?? [];
  // Beside a `start`, a `run` may be for another container.
  return calling("run|create").some((command) => names(command, container) || calling("start").length === 0);
}

export function composeUnitsOf(container: Container, units: readonly Unit[]): Unit[] {
  const folder = composeLabel(container, "project.working_dir");
  if (!folder) return [];
  return units.filter((each) =>
    each.commands.some(
      (command) =>
        /compose .*\b(up|start)\b/.test(command) &&
        (each.folder === folder || command.includes(`${folder}/`)),
    ),
  );
}

/** The containers of its Compose project that start before it. Compose 1 notes no dependencies, but creates them first. */
export function startedBefore(container: Container, all: readonly Container[]): Container[] {
  const project = all
    .filter((each) => composeLabel(each, "project") === composeLabel(container, "project"))
    .sort((one, other) => Date.parse(one.Created) - Date.parse(other.Created));
  const seen = new Set<Container>();
  const withDependencies = (each: Container): Container[] => {
    if (seen.has(each)) return [];
    seen.add(each);
    const services = composeLabel(each, "depends_on")
      ?.split(",")
      .map((entry) => entry.split(":")[0]);
    const used = project.filter((other) => services?.includes(composeLabel(other, "service") ?? other.Name));
    return [...used.flatMap(withDependencies), each];
  };
  const ordered = project.flatMap(withDependencies);
  return ordered.slice(0, ordered.indexOf(container));
}

/** Without the anonymous volumes of a container that its unit creates: those are new at each start. */
export const lastingMounts = (container: Container, unit: Unit | undefined): Container["Mounts"] =>
  container.Mounts.filter(
    ({ Name = "" }) =>
      !(/^[0-9a-f]{64}$/.test(Name) && isMadeBy(unit, container) && !unit?.commands.join().includes(Name)),
  );
