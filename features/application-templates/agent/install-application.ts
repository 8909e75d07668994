import { readFile, rm } from "node:fs/promises";
import type { PackageManager } from "@/agent/distribution/package-manager";
import { readPackageManager } from "@/agent/distribution/package-managers";
import { withoutStartingServices } from "@/agent/distribution/service-starts";
import { readOsRelease } from "@/agent/host/system";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { MINUTE_MS } from "@/common/time-units";
import { readUnit } from "@/features/application-templates/agent/check-node";
import { clusterUnitsOf, installablePackages } from "@/features/application-templates/templates/packages";
import { systemOf } from "@/features/application-templates/templates/system";
import { problemError } from "@/protocol/phrase";

const SOURCES_WITHIN_MS = 30 * MINUTE_MS;
/** The units that the running installation adds. After a power cut, the server no longer shows that they are new. */
const RECORD = `${paths.state}/application-installation.json`;

export const installApplication: Executor<"application.install"> = async ({ packages }, context) => {
  const system = systemOf(await readOsRelease());
  const known = installablePackages(system);
  const unknown = packages.filter((name) => !known.has(name)).join(", ");
  if (unknown) throw problemError({ code: "application.package-refused", params: { packages: unknown } });

  const manager = await readPackageManager();
  const interrupted: string[] | null = await readFile(RECORD, "utf8").then(JSON.parse, ifMissing(null));
  // Installing a package again would update it, which can restart its service.
  const installed = await manager.readVersions(packages);
  const missing = packages.filter((name) => !installed.has(name));
  const newUnits = (await Promise.all(clusterUnitsOf(packages, system).map(readUnit)))
    .filter((each) => !each.installed || interrupted?.includes(each.unit))
    .map(({ unit }) => unit);
  await writeAtomically(RECORD, JSON.stringify(newUnits), 0o600);
  try {
    await withoutStartingServices(async () => {
      if (interrupted) await manager.finishInterrupted?.();
      if (missing.length === 0) return;
      context.step("task.packages.install.update");
      await requireOffered(manager, missing);
      context.step("task.packages.install.install", { packages: missing.join(", ") });
      await manager.install(missing, { keepsOthers: true });
    });
  } finally {
    // A failed installation may have enabled some too.
    await disable(newUnits).finally(() => rm(RECORD));
  }
  return {};
};

async function requireOffered(manager: PackageManager, names: readonly string[]): Promise<void> {
  const isRefreshed = await manager.refresh(SOURCES_WITHIN_MS);
  const offered = await manager.readOffered(names, SOURCES_WITHIN_MS);
  const packages = names.filter((name) => !offered.has(name)).join(", ");
  const code = isRefreshed ? "application.package-not-offered" : "application.sources-silent";
  if (packages) throw problemError({ code, params: { packages } });
}

async function disable(units: readonly string[]): Promise<void> {
  for (const { unit, atBoot, active } of await Promise.all(units.map(readUnit)))
    if (atBoot || active)
      await runCommand("systemctl", ["disable", "--now", "--", unit], { timeoutMs: 5 * MINUTE_MS });
}
