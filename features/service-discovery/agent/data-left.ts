import type { Findings } from "@/features/service-discovery/agent/findings";
import { readWrittenInside } from "@/features/service-discovery/agent/host/containers";
import type { Disk } from "@/features/service-discovery/agent/host/disk";
import { isNodeState, isWithin, outermost } from "@/features/service-discovery/agent/places";
import type { DataRisk } from "@/features/service-discovery/protocol";
import { phrase } from "@/protocol/phrase";

const MOST_NAMED = 20;

/**
 * The services' data that stays on this node in a failover.
 * @param moving folders that fail over
 * @param mountPoints of the group's own disks, whose folders may also be mounted elsewhere
 */
export async function dataLeft(
  all: readonly Pick<Findings, "data" | "gaps">[],
  disk: Disk,
  moving: readonly string[],
  mountPoints: readonly string[],
): Promise<DataRisk[]> {
  const deviceOf = async (path: string) => (await disk.resolve(path)).stats?.dev;
  const devices = new Set<number | undefined>();
  for (const point of mountPoints)
    if ((await deviceOf(point)) !== (await deviceOf(`${point}/..`))) devices.add(await deviceOf(point));
  const covered = await Promise.all(moving.map(async (folder) => (await disk.resolve(folder)).path));
  const found = all.flatMap(({ data, gaps }) => [
    ...data.keys(),
    ...gaps.flatMap(({ kind, about }) => (kind === "data-in-shared-folder" && about) || []),
  ]);
  const left: string[] = [];
  for (const path of found)
    if (
      !isNodeState(path) &&
      !covered.some((each) => isWithin(path, each)) &&
      !devices.has(await deviceOf(path))
    )
      left.push(path);
  return outermost(left)
    .slice(0, MOST_NAMED)
    .map((folder) => ({ level: "warning", phrase: phrase("data.left", { folder }) }));
}

/** What containers have written outside their volumes. An engine that does not answer fails the check (L3). */
export async function dataInContainers(
  all: readonly Pick<Findings, "subject">[],
  timeoutMs: number,
): Promise<DataRisk[]> {
  const risks: DataRisk[] = [];
  for (const container of all.flatMap(({ subject }) => subject.container ?? [])) {
    const folders = await readWrittenInside(container, timeoutMs);
    if (!folders) throw new Error(`The files of the container ${container.Name} cannot be listed`);
    for (const folder of folders.slice(0, MOST_NAMED))
      risks.push({
        level: "warning",
        phrase: phrase("data.left-in-container", { name: container.Name, folder }),
      });
  }
  return risks;
}
