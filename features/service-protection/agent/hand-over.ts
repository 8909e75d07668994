import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import {
  CURRENT_MARK,
  callResourceAgent,
  requireOwner,
  withClusterCopy,
} from "@/features/service-protection/agent/cluster-copy";
import {
  containersOf,
  requireSettled,
  takeFromEngine,
} from "@/features/service-protection/agent/container-units";
import { copyChanges, requireMode } from "@/features/service-protection/agent/copy-data";
import { moveCronJobs } from "@/features/service-protection/agent/cron-jobs";
import { JOBS_END_S, STRAGGLERS_END_S, waitUnused } from "@/features/service-protection/agent/folder-users";
import { handBack, runOnOwnData } from "@/features/service-protection/agent/hand-back";
import {
  keptFolders,
  makeLike,
  prepareKeeping,
  setOriginalsAside,
} from "@/features/service-protection/agent/kept-data";
import { hasChanged } from "@/features/service-protection/agent/mirror";
import {
  readMode,
  runtimeFile,
  type ServiceRecord,
  writeMode,
} from "@/features/service-protection/agent/records";
import {
  disableUnits,
  readActiveUnits,
  startUnits,
  stopUnits,
} from "@/features/service-protection/agent/units";
import type { CronLine } from "@/features/service-protection/protocol";
import { problemError } from "@/protocol/phrase";

/** systemd calls a simple service active before its program has read its data. */
const SETTLES_MS = 2000;

/** Runs to its end without console and agent, and can be repeated after a crash. */
export const handOver: Executor<"service.hand-over"> = async ({ service, cron }) => {
  const record = await prepareKeeping(service);
  const mode = await readMode(service.id);
  const isSetAside = keptFolders(record).length > 0;
  if (mode === "returning" || (mode === "own" && isSetAside)) {
    await handBack(service);
    throw problemError({ code: "protection.not-started", params: { unit: service.units.join(", ") } });
  }
  // After a reboot, Pacemaker may have covered originals that are not set aside yet.
  if (mode === "cluster") await callResourceAgent(service, "detach");
  const stoppedAt = mode === "cluster" ? null : await stopAndCopy(record, cron);
  let startedAt: number | null;
  try {
    startedAt = await startOnClusterDisk(record);
  } catch (thrown) {
    await handBack(service);
    throw thrown;
  }
  await disableUnits(service);
  return { pauseMs: stoppedAt && startedAt && Math.round(startedAt - stoppedAt) };
};

/** Ends in the mode `cluster`, or throws with the service running as before. Returns when it stopped. */
async function stopAndCopy(record: ServiceRecord, cron: readonly CronLine[]): Promise<number> {
  const { service } = record;
  await requireMode(service.id, "own");
  try {
    return await withClusterCopy(service, async (onDisk) => {
      const copy = { record, onDisk, to: "cluster" } as const;
      await rm(join(onDisk, CURRENT_MARK), { force: true });
      await copyChanges(copy, {});
      await describeParents(service.folders, onDisk);
      await moveCronJobs(service, cron, onDisk);
      await waitUnused(service.folders, service.units, JOBS_END_S);
      for (const container of containersOf(service)) await takeFromEngine(container);
      const stoppedAt = performance.now();
      await stopUnits(service);
      await waitUnused(service.folders, [], STRAGGLERS_END_S);
      const began = Date.now();
      await copyChanges(copy, { isLast: true });
      for (const folder of service.folders)
        if (await hasChanged(folder, began))
          throw problemError({ code: "protection.changed-meanwhile", params: { folder } });
      await waitUnused(service.folders, [], 0);
      requireOwner(service);
      await writeAtomically(join(onDisk, CURRENT_MARK), "", 0o600);
      await writeMode(service.id, "cluster");
      return stoppedAt;
    });
  } catch (thrown) {
    await runOnOwnData(service);
    throw thrown;
  }
}

/** A standby creates missing parents of the folders like these. */
async function describeParents(folders: readonly string[], onDisk: string): Promise<void> {
  for (const folder of folders)
    for (let parent = dirname(folder); parent !== "/"; parent = dirname(parent))
      await makeLike(parent, join(onDisk, "data", parent));
}

/** Returns when it ran again; null: the disk has moved, and the cluster will start it there. */
async function startOnClusterDisk(record: ServiceRecord): Promise<number | null> {
  const { service } = record;
  await setOriginalsAside(record);
  await callResourceAgent(service, "attach");
  await rm(runtimeFile(service.id, "held"), { force: true });
  if (!existsSync(runtimeFile(service.id, "active"))) return null;
  await startUnits(service);
  const startedAt = performance.now();
  await pause(SETTLES_MS);
  for (const container of containersOf(service)) await requireSettled(container, SETTLES_MS);
  const active = await readActiveUnits(service.units);
  const unit = service.units.find((each) => !active.some((one) => one.unit === each));
  if (unit) throw problemError({ code: "protection.not-started", params: { unit } });
  return startedAt;
}
