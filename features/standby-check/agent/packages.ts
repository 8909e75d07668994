import { readPackageManager } from "@/agent/distribution/package-managers";
import { withoutStartingServices } from "@/agent/distribution/service-starts";
import { switchAtBoot } from "@/agent/host/boot-units";
import type { Executor } from "@/agent/tasks/task-context";
import type { CopyRecord } from "@/features/standby-check/agent/copy-record";
import { listUnitFiles, systemctl } from "@/features/standby-check/agent/units";

export const findPackages: Executor<"standby.find-packages"> = async ({ names }, context) => {
  const manager = await readPackageManager();
  await manager.refresh(context.remainingMs() / 2);
  return { versions: Object.fromEntries(await manager.readCandidates(names, context.remainingMs())) };
};

/** Installs the missing ones, and leaves all their units stopped and disabled. */
export async function installPackages(wanted: readonly string[], record: CopyRecord): Promise<void> {
  if (wanted.length === 0) return;
  const manager = await readPackageManager();
  const interrupted = record.changes.packages;
  const installed = await manager.readVersions(wanted);
  const names = interrupted?.names ?? wanted.filter((name) => !installed.has(name));
  if (names.length === 0) return;
  if (!interrupted) await record.note({ packages: { names, unitFiles: await listUnitFiles() } });
  await withoutStartingServices(async () => {
    if (interrupted) await manager.finishInterrupted?.();
    await manager.install(names, { keepsOthers: true });
  }).finally(() => disableNewUnits(record));
}

async function disableNewUnits({ changes }: CopyRecord): Promise<void> {
  const added = (await listUnitFiles("--state=enabled")).filter(
    (unit) => !changes.packages?.unitFiles.includes(unit),
  );
  await switchAtBoot("disable", added);
  // A restart during the installation has started them.
  const startable = added.filter((unit) => !unit.includes("@."));
  if (startable.length > 0) await systemctl("stop", "--", ...startable);
}
