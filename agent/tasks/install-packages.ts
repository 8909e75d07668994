import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { findPackages } from "@/agent/distribution/find-packages";
import { readPackageManager } from "@/agent/distribution/package-managers";
import { enableRepository } from "@/agent/distribution/repositories";
import { withoutStartingServices } from "@/agent/distribution/service-starts";
import { emptyDirectory } from "@/agent/empty-directory";
import { sbdService } from "@/agent/fencing/sbd-service";
import { switchAtBoot } from "@/agent/host/boot-units";
import { readExistingCluster } from "@/agent/host/existing-cluster";
import { readVersions } from "@/agent/host/packages";
import { readServices } from "@/agent/host/services";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { HOUR_MS } from "@/common/time-units";
import { agentFeatures } from "@/features/agent";
import type { TaskInput, TaskResult } from "@/protocol/agent-task";
import { partsOf } from "@/protocol/feature-list";
import { problemError } from "@/protocol/phrase";

const FOUND_WITHIN_MS = HOUR_MS;

/** Kept until the installation succeeds. After a restart or failure halfway, the server no longer shows these facts. */
interface Installation {
  missing: string[];
  wasClusterActive: boolean;
  /** Missing in the records of earlier releases. */
  hadCib?: boolean;
}

export const installPackages: Executor<"packages.install"> = async (
  { packages, mayEnableRepository = false },
  context,
) => {
  const interrupted: Installation | null = await readFile(paths.installation, "utf8").then(
    JSON.parse,
    ifMissing(null),
  );
  const before = await readVersions(packages);
  const missing = packages.filter((name) => before[name] === null || interrupted?.missing.includes(name));
  if (missing.length > 0) {
    const names = await findInSources(missing, mayEnableRepository, context);
    const wasClusterActive = interrupted?.wasClusterActive || (await isClusterActive(interrupted));
    const hadCib = interrupted ? interrupted.hadCib : (await readExistingCluster()).cib;
    const installation = { missing, wasClusterActive, hadCib };
    await writeAtomically(paths.installation, JSON.stringify(installation), 0o600);
    await withoutStartingServices(() => install(names, interrupted !== null, context));
    await disableServices(installation, context);
    if (interrupted) await removeExampleCib(installation);
    await rm(paths.installation);
  }
  return readInstalled(packages);
};

async function readInstalled(
  packages: TaskInput<"packages.install">["packages"],
): Promise<TaskResult<"packages.install">> {
  const versions = await readVersions(packages);
  return {
    installed: Object.fromEntries(
      packages.flatMap((name) => (versions[name] ? [[name, versions[name]] as [string, string]] : [])),
    ),
  };
}

/** Null: there is something to install or to finish. */
export async function resultIfInstalled({
  packages,
}: TaskInput<"packages.install">): Promise<TaskResult<"packages.install"> | null> {
  const result = await readInstalled(packages);
  return packages.every((name) => name in result.installed) && !existsSync(paths.installation)
    ? result
    : null;
}

/** The package enables Corosync, so a restart during its installation starts it with Debian's example. That is no cluster. */
async function isClusterActive(interrupted: Installation | null): Promise<boolean> {
  if (!(await readServices()).corosync.active) return false;
  return !interrupted?.missing.includes("corosync") || (await readExistingCluster()).corosyncConf;
}

/** Pacemaker writes a CIB when it starts beside Debian's example. The server would then count as a member of a cluster. */
async function removeExampleCib({ missing, hadCib }: Installation): Promise<void> {
  if (hadCib !== false || !missing.includes("corosync")) return;
  if (!(await readExistingCluster()).corosyncConf) await emptyDirectory(paths.cib);
}

/** The distribution's names for the packages. If a source is silent, the installation decides. */
async function findInSources(
  packages: string[],
  mayEnable: boolean,
  context: TaskContext,
): Promise<string[]> {
  context.step("task.packages.install.update");
  const { names, unavailable, repository, refreshed } = await findPackages(packages, FOUND_WITHIN_MS);
  if (unavailable.length === 0 || (repository?.kind !== "disabled" && !refreshed)) return names;
  if (!repository)
    throw problemError({ code: "packages.not-offered", params: { packages: unavailable.join(", ") } });
  const params = { packages: unavailable.join(", "), repository: repository.name };
  if (repository.kind !== "disabled" || !mayEnable)
    throw problemError({ code: "packages.repository-missing", params });
  context.step("task.packages.install.enable", params);
  await enableRepository(repository);
  return findInSources(packages, false, context);
}

async function install(names: string[], isResumed: boolean, context: TaskContext): Promise<void> {
  const manager = await readPackageManager();
  if (isResumed) await manager.finishInterrupted?.();
  context.step("task.packages.install.install", { packages: names.join(", ") });
  await manager.install(names);
}

async function disableServices(
  { missing, wasClusterActive }: Installation,
  context: TaskContext,
): Promise<void> {
  const sleeping = [sbdService, ...partsOf(agentFeatures, "sleepingService")].flatMap(
    ({ installedWith, unit }) => (missing.includes(installedWith) ? unit : []),
  );
  await switchAtBoot("disable", sleeping);
  if (wasClusterActive) return;
  context.step("task.packages.install.disable");
  // Exit codes differ by version where the unit is not there.
  for (const unit of ["pacemaker", "corosync"])
    await runCommand("systemctl", ["disable", "--now", `${unit}.service`], {
      timeoutMs: 60_000,
      accept: "any",
    });
}
