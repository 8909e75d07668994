import { readdir } from "node:fs/promises";
import { hasRestartPolicy, networksOf, readNetwork, readVolume } from "@/agent/containers/inspect";
import { parsePodmanCommand } from "@/agent/containers/podman-command";
import {
  composeUnitsOf,
  hasIdOf,
  isMadeBy,
  lastingMounts,
  starts,
} from "@/features/service-discovery/agent/container-starts";
import type { Container } from "@/features/service-discovery/agent/host/containers";
import type { Unit } from "@/features/service-discovery/agent/host/units";
import type { Subject } from "@/features/service-discovery/agent/subjects";
import type { FoundService } from "@/features/service-discovery/protocol";

type Obstacle = FoundService["containerObstacle"];

/** Podman's options that need more of this server than a standby gets. */
const OF_THIS_SERVER =
  /^(secret|rootfs|device|gpus|volumes-from|label-file|passwd|preserve-fds?|publish-all)=|^userns=auto|^mount=.*type=(image|glob|artifact)|^volume=.*[:,]O(,|$)|^publish=([^:]*|.*::[^\]]*)$/;

function optionOf({ Config, HostConfig }: Container): string | undefined {
  const has = (list: unknown) => Array.isArray(list) && list.length > 0;
  const joins = (mode: unknown) => /^(container|ns):/.test(String(mode));
  const used = {
    "network=container": joins(HostConfig.NetworkMode),
    "pid=container": joins(HostConfig.PidMode),
    "ipc=container": joins(HostConfig.IpcMode),
    "volumes-from": has(HostConfig.VolumesFrom),
    link: has(HostConfig.Links),
    device: has(HostConfig.Devices),
    gpus: has(HostConfig.DeviceRequests),
    "publish-all": HostConfig.PublishAllPorts,
    publish: Object.values(HostConfig.PortBindings ?? {})
      .flat()
      .some((each) => each && !Number(each.HostPort)),
  };
  return (
    Object.entries(used).find(([, isUsed]) => isUsed)?.[0] ??
    parsePodmanCommand(Config.CreateCommand ?? [])?.options.find(({ name, value }) =>
      OF_THIS_SERVER.test(`${name}=${value}`),
    )?.name
  );
}

function obstacleOfSettings(container: Container, unit: Unit | undefined, units: readonly Unit[]): Obstacle {
  const { engine, Pod, Config, HostConfig } = container;
  if (
    Pod ||
    Object.keys(Config.Labels ?? {}).some((key) => /^(com\.docker\.swarm|io\.kubernetes\.pod)\./.test(key))
  )
    return { kind: "pod", about: "" };
  const [starter] = [
    ...composeUnitsOf(container, units),
    ...units.filter((each) => each !== unit && starts(each, container)),
  ];
  if (starter) return { kind: "other-unit", about: starter.id };
  if (unit && hasRestartPolicy(container)) return { kind: "two-starters", about: unit.id };
  if (unit && hasIdOf([...unit.commands, unit.value("PIDFile")].join(), container))
    return { kind: "id-in-unit", about: unit.id };
  if (!isMadeBy(unit, container)) {
    if (HostConfig.AutoRemove) return { kind: "removes-itself", about: "" };
    if (engine === "podman" && !parsePodmanCommand(Config.CreateCommand ?? []))
      return { kind: "command-unknown", about: "" };
  }
  const option = optionOf(container);
  if (option) return { kind: option.startsWith("publish") ? "random-port" : "option", about: `--${option}` };
}

async function obstacleOfParts(container: Container, unit: Unit | undefined): Promise<Obstacle> {
  const { engine, Mounts } = container;
  for (const mount of Mounts)
    if (!lastingMounts(container, unit).includes(mount) && (await readdir(mount.Source)).length > 0)
      return { kind: "anonymous-volume", about: mount.Destination };
  for (const name of Mounts.flatMap(({ Name }) => Name || [])) {
    const volume = await readVolume({ engine, name });
    if (volume?.Driver !== "local" || volume.Options?.device || volume.Options?.type)
      return { kind: "volume", about: name };
  }
  for (const name of networksOf(container)) {
    const network = await readNetwork({ engine, name });
    if ((network?.Driver ?? network?.driver) !== "bridge") return { kind: "network", about: name };
  }
}

/** Why another server could not run a service's container in the same way. */
export async function findObstacle(
  { container, unit, processes }: Subject,
  units: readonly Unit[],
): Promise<Obstacle> {
  if (container) return obstacleOfSettings(container, unit, units) ?? obstacleOfParts(container, unit);
  if (processes.some(({ name }) => /^(conmon|rootlesskit|(docker|podman)(-compose)?)$/.test(name)))
    return { kind: "hidden", about: "" };
}
