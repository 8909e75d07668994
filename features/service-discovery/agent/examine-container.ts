import { resolve } from "node:path";
import { lastingMounts, startedBefore } from "@/features/service-discovery/agent/container-starts";
import type { Findings } from "@/features/service-discovery/agent/findings";
import {
  addData,
  addDisposable,
  addWritten,
  isDisposable,
} from "@/features/service-discovery/agent/follow-data";
import { programsOf } from "@/features/service-discovery/agent/follow-paths";
import { type Container, composeLabel } from "@/features/service-discovery/agent/host/containers";
import { portAt } from "@/features/service-discovery/agent/host/sockets";
import { knownProgramOf } from "@/features/service-discovery/agent/known-programs";
import { engineHelpers } from "@/features/service-discovery/agent/layouts";
import {
  isCertificate,
  isCode,
  isInEtc,
  isOfPackages,
  isSettings,
  isShared,
  isTemporary,
  isWithin,
} from "@/features/service-discovery/agent/places";
import { captured, portsIn } from "@/features/service-discovery/agent/texts";

const engineFiles = {
  podman: {
    programs: ["podman"],
    settings: ["/etc/containers/storage.conf", "/etc/containers/containers.conf"],
  },
  docker: { programs: ["docker", "dockerd"], settings: ["/etc/docker/daemon.json"] },
};

async function addMount(
  found: Findings,
  { Type, Source, Destination, RW }: Container["Mounts"][number],
): Promise<void> {
  if (RW && isTemporary(Source) && !isTemporary(Destination)) found.gap("data-in-shared-folder", Source);
  const entry = await found.reach(Source);
  if (!entry) return;
  const { path, stats } = entry;
  const database = found.processes
    .filter(({ folder }) => isWithin(folder, Destination))
    .map((each) => knownProgramOf(each)?.content)
    .find(Boolean);
  // Most mounts are writable only because that is the default.
  const isOnlyRead =
    !RW ||
    isInEtc(path) ||
    isOfPackages(path) ||
    (stats.isFile() && [isInEtc, isSettings, isCode, isCertificate].some((is) => is(Destination)));
  if (Type !== "volume" && !isShared(path) && (isOnlyRead || isDisposable(entry)))
    found.mountedFiles.add(path);
  if (Type === "volume") await addData(found, path, database);
  else if (isDisposable(entry) && !database) await addDisposable(found, entry);
  else if (isOnlyRead && isShared(path)) found.gap("folder-not-searched", path);
  else if (isOnlyRead) found.need(entry, isCertificate(path) ? "certificate" : "configuration");
  else if (stats.isFile()) await addWritten(found, path);
  else await addData(found, path, database);
}

async function addCompose(found: Findings, container: Container): Promise<void> {
  const project = composeLabel(container, "project");
  if (!project) return;
  // The containers of a project share a network, whose connections the server does not see.
  for (const { Name } of startedBefore(container, found.survey.containers))
    found.uses.add(`container ${Name}`);
  const folder = composeLabel(container, "project.working_dir");
  const files = composeLabel(container, "project.config_files")?.split(",") ?? [];
  if (folder)
    await found.needAll(
      [...files, ".env", "*.env"].filter(Boolean).map((file) => resolve(folder, file)),
      "configuration",
    );
}

export async function examineContainer(found: Findings, container: Container): Promise<void> {
  const { programs, settings } = engineFiles[container.engine];
  await found.needAll(
    await programsOf(found, [...programs, container.OCIRuntime ?? ""].join("\n"), "/"),
    "program",
  );
  await found.needAll(engineHelpers[container.engine], "program");
  // Quadlet makes a unit of each volume and network that a container names.
  const required = found.survey.units.filter(({ id }) => found.subject.unit?.words("Requires").includes(id));
  await found.needAll(
    required.map((unit) => unit.value("SourcePath")).filter((file) => /\.(volume|network|image)$/.test(file)),
    "unit",
  );
  const environmentFiles = captured(found.subject.unit?.commands.join("\n") ?? "", /--env-file[ =](\/\S+)/g);
  await found.needAll([...settings, ...environmentFiles], "configuration");
  for (const mount of lastingMounts(container, found.subject.unit)) await addMount(found, mount);
  for (const [inside, bindings] of Object.entries(container.NetworkSettings.Ports ?? {}))
    for (const { HostIp, HostPort } of bindings ?? []) {
      found.ports.push(portAt(inside.endsWith("/udp") ? "udp" : "tcp", `${HostIp}:${HostPort}`));
      found.offers.add(HostPort);
    }
  const environment = container.Config.Env?.join("\n") ?? "";
  for (const port of portsIn(environment, [
    ...found.ownNames,
    "host.docker.internal",
    "host.containers.internal",
  ]))
    found.uses.add(port);
  found.offers.add(`container ${container.Name}`);
  for (const name of captured(environment, /(?:HOST\w{0,4}=|@|:\/\/)([\w.-]+)/g))
    found.uses.add(`container ${name}`);
  await addCompose(found, container);
}
