import { mkdir, readFile, rm, stat } from "node:fs/promises";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { readContainer } from "@/agent/containers/inspect";
import { runCommand } from "@/agent/run-command";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { MINUTE_MS } from "@/common/time-units";
import { withClusterCopy } from "@/features/service-protection/agent/cluster-copy";
import { containersOf } from "@/features/service-protection/agent/container-units";
import { JOBS_END_S, waitUnused } from "@/features/service-protection/agent/folder-users";
import { readFreeSpace } from "@/features/service-protection/agent/free-space";
import { keptPath, prepareKeeping, removeKept } from "@/features/service-protection/agent/kept-data";
import { type Baseline, hasChanged, mirror } from "@/features/service-protection/agent/mirror";
import { readMode, runtimeFile, type ServiceRecord } from "@/features/service-protection/agent/records";
import { lackOfSpace } from "@/features/service-protection/model/space";
import type { Mode } from "@/features/service-protection/protocol";
import { problemError } from "@/protocol/phrase";

/** After the first one. */
const MOST_PASSES = 4;

export interface Copy {
  record: ServiceRecord;
  onDisk: string;
  to: "cluster" | "node";
}

const pairsOf = ({ record, onDisk, to }: Copy) =>
  record.service.folders.map((folder) => {
    const ofCluster = join(onDisk, "data", folder);
    return to === "cluster"
      ? { folder, source: folder, target: ofCluster }
      : { folder, source: ofCluster, target: keptPath(record, "incoming", folder) };
  });

export async function requireMode(id: string, mode: Mode): Promise<void> {
  if ((await readMode(id)) !== mode) throw problemError({ code: "protection.not-current-here" });
}

/** The baselines do not outlast a crash, after which the times of files prove nothing. */
export async function copyChanges(
  copy: Copy,
  {
    isLast = false,
    signal,
    progress,
  }: { isLast?: boolean; signal?: AbortSignal; progress?(bytes: number): void },
): Promise<void> {
  const stamp = runtimeFile(copy.record.service.id, "copied");
  const baselines: Record<string, Baseline> = JSON.parse(
    await readFile(stamp, "utf8").catch(ifMissing("{}")),
  );
  let done = 0;
  for (const { folder, source, target } of pairsOf(copy)) {
    const key = `${copy.to} ${folder}`;
    const before = done;
    const count = (bytes: number) => {
      done = before + bytes;
      progress?.(done);
    };
    baselines[key] = await mirror(source, target, {
      baseline: baselines[key] ?? null,
      isLast,
      signal,
      ...(progress && { progress: count }),
    });
  }
  await mkdir(dirname(stamp), { recursive: true });
  await writeAtomically(stamp, JSON.stringify(baselines), 0o600);
}

/** Returns the size of the data. */
async function requireSpace(copy: Copy, signal: AbortSignal): Promise<number> {
  const sizeOf = async (folder: string) => {
    // du fails for files that vanish meanwhile.
    const options = { timeoutMs: 0, signal, accept: [0, 1] };
    return (
      Number.parseInt(
        (await runCommand("du", ["--summarize", "--block-size=1", folder], options)).stdout,
        10,
      ) || 0
    );
  };
  const neededByDevice = new Map<number, number>();
  let total = 0;
  for (const { folder, source, target } of pairsOf(copy)) {
    await mkdir(target, { recursive: true });
    const [{ dev }, bytes] = [await stat(target), await sizeOf(source)];
    const needed = (neededByDevice.get(dev) ?? 0) + bytes - (await sizeOf(target));
    neededByDevice.set(dev, needed);
    total += bytes;
    const lack = lackOfSpace(needed, (await readFreeSpace(target)).freeBytes);
    const place = dirname(copy.to === "cluster" ? copy.record.service.directory : folder);
    if (lack) throw problemError({ code: "protection.no-space", params: { ...lack, place } });
  }
  return total;
}

async function catchUp(copy: Copy, limit: number, { signal, progress }: TaskContext): Promise<void> {
  const total = await requireSpace(copy, signal);
  await copyChanges(copy, { signal, progress: (done) => progress({ done: Math.min(done, total), total }) });
  for (let pass = 1; ; pass++) {
    const began = performance.now();
    await copyChanges(copy, { signal });
    // A hand-over also searches for late changes. None lies in the future, so this takes as long.
    if (copy.to === "cluster")
      for (const folder of copy.record.service.folders) await hasChanged(folder, Date.now() + MINUTE_MS);
    const seconds = Math.ceil((performance.now() - began) / 1000);
    if (seconds <= limit) return;
    if (pass === MOST_PASSES)
      throw problemError({ code: "protection.pause-too-long", params: { seconds, limit } });
  }
}

export const copyData: Executor<"service.copy"> = async ({ service, to, lastCopySeconds }, context) => {
  await requireMode(service.id, to === "cluster" ? "own" : "cluster");
  for (const container of containersOf(service))
    if (!(await readContainer(container)))
      throw problemError({
        code: "protection.not-running",
        params: { service: container.name, node: hostname() },
      });
  await rm(runtimeFile(service.id, "copied"), { force: true });
  const record = await prepareKeeping(service);
  try {
    await withClusterCopy(service, (onDisk) => catchUp({ record, onDisk, to }, lastCopySeconds, context));
    if (to === "node") await waitUnused(service.folders, service.units, JOBS_END_S);
  } catch (thrown) {
    await removeKept(record, ["incoming"]);
    throw thrown;
  }
  return {};
};
