import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import {
  exportJob,
  type LastRun,
  noSettings,
  type SnapshotDisk,
  snapshotJob,
} from "@/features/storage/snapshots/protocol";
import type { StatePart } from "@/server/clusters/state-parts";

export const snapshotDisksPart: StatePart<SnapshotDisk[]> = (definition, { nodes }) => ({
  degraded: null,
  state: clusterDisksOf(definition).map((disk) => {
    const reports = nodes.map(({ host, definition: { name: node } }) => ({
      node,
      report: host?.snapshots?.find(({ resource }) => resource === disk.resource),
    }));
    return {
      resource: disk.resource,
      settings: settingsOf(disk, snapshotJob) ?? noSettings,
      export: settingsOf(disk, exportJob),
      stores: reports.flatMap(({ node, report }) => (report?.store ? [{ node, ...report.store }] : [])),
      silent: reports.flatMap(({ node, report }) => (report ? [] : [node])),
      runs: newestRuns(reports.flatMap(({ report }) => report?.runs ?? [])),
    };
  }),
});

/** Each node knows only its own runs. */
function newestRuns(runs: LastRun[]): LastRun[] {
  const newest = new Map<string, LastRun>();
  for (const run of runs.sort((a, b) => a.at - b.at))
    newest.set(run.id, {
      ...run,
      recoveryPoint: Math.max(run.recoveryPoint ?? 0, newest.get(run.id)?.recoveryPoint ?? 0) || null,
    });
  return [...newest.values()];
}
