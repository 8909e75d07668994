import { readFile, rm } from "node:fs/promises";
import { emptyDirectory } from "@/agent/empty-directory";
import { readExistingCluster } from "@/agent/host/existing-cluster";
import { finishInterrupted, INSTALLED_WITHIN_MS } from "@/agent/host/package-manager";
import { readVersions } from "@/agent/host/packages";
import { readServices } from "@/agent/host/services";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { agentFeatures } from "@/features/agent";
import { partsOf } from "@/protocol/feature-list";

const policy = "/usr/sbin/policy-rc.d";
const OWN_POLICY = "#!/bin/sh\n# Understudy is installing packages.\nexit 101\n";
const environment = { DEBIAN_FRONTEND: "noninteractive", APT_LISTCHANGES_FRONTEND: "none" };

/** Kept until the installation succeeds. After a restart or failure halfway, the server no longer shows these facts. */
interface Installation {
  missing: string[];
  wasClusterActive: boolean;
  /** Missing in the records of earlier releases. */
  hadCib?: boolean;
}

export const installPackages: Executor<"packages.install"> = async ({ packages }, context) => {
  const interrupted: Installation | null = await readFile(paths.installation, "utf8").then(
    JSON.parse,
    ifMissing(null),
  );
  const before = await readVersions(packages);
  const missing = packages.filter((name) => before[name] === null || interrupted?.missing.includes(name));
  if (missing.length > 0) {
    const wasClusterActive = interrupted?.wasClusterActive || (await isClusterActive(interrupted));
    const hadCib = interrupted ? interrupted.hadCib : (await readExistingCluster()).cib;
    const installation = { missing, wasClusterActive, hadCib };
    await writeAtomically(paths.installation, JSON.stringify(installation), 0o600);
    await withoutStartingServices(() => install(missing, interrupted !== null, context));
    await disableServices(installation, context);
    if (interrupted) await removeExampleCib(installation);
    await rm(paths.installation);
  }
  const after = await readVersions(packages);
  return {
    installed: Object.fromEntries(
      packages.flatMap((name) => (after[name] ? [[name, after[name]] as [string, string]] : [])),
    ),
  };
};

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

async function install(packages: string[], isResumed: boolean, context: TaskContext): Promise<void> {
  const options = { environment, timeoutMs: INSTALLED_WITHIN_MS };
  if (isResumed) await finishInterrupted(options);
  context.step("task.packages.install.update");
  // A stale list may still do: the installation below decides.
  await runCommand("apt-get", ["update"], { ...options, accept: "any" });
  context.step("task.packages.install.install", { packages: packages.join(", ") });
  const settings = ["-o", "DPkg::Lock::Timeout=60", "-o", "Dpkg::Options::=--force-confold"];
  await runCommand(
    "apt-get",
    ["install", "--yes", "--no-install-recommends", ...settings, "--", ...packages],
    options,
  );
}

async function disableServices(
  { missing, wasClusterActive }: Installation,
  context: TaskContext,
): Promise<void> {
  for (const { installedWith, unit } of partsOf(agentFeatures, "sleepingService"))
    if (missing.includes(installedWith))
      await runCommand("systemctl", ["disable", unit], { timeoutMs: 60_000 });
  if (wasClusterActive) return;
  context.step("task.packages.install.disable");
  // Exit codes differ by version where the unit is not there.
  for (const unit of ["pacemaker", "corosync"])
    await runCommand("systemctl", ["disable", "--now", `${unit}.service`], {
      timeoutMs: 60_000,
      accept: "any",
    });
}

/** Debian starts services as it installs them, unless this file says no (exit code 101). */
async function withoutStartingServices(work: () => Promise<void>): Promise<void> {
  if ((await readFile(policy, "utf8").catch(ifMissing(OWN_POLICY))) !== OWN_POLICY) return work();
  await writeAtomically(policy, OWN_POLICY, 0o755);
  try {
    await work();
  } finally {
    await allowServiceStarts();
  }
}

export async function allowServiceStarts(): Promise<void> {
  if ((await readFile(policy, "utf8").catch(ifMissing(""))) === OWN_POLICY) await rm(policy, { force: true });
}
