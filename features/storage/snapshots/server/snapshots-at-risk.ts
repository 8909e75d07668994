import { dataName } from "@/compiler/applications/data-name";
import { isFilling, isNearlyFull, snapshotToEnlarge } from "@/features/storage/snapshots/model/room";
import { intervalOf } from "@/features/storage/snapshots/model/schedule";
import { causesOf, isBehind, type SnapshotDisk } from "@/features/storage/snapshots/protocol";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { FindTrouble } from "@/server/attention/situation";

export const snapshotsAtRisk: FindTrouble = ({ cluster, definition, now }) =>
  cluster.snapshotDisks.flatMap((disk) => {
    const isOnline = cluster.resources[disk.resource]?.state === "online";
    const name = dataName(definition, disk.resource);
    const [first, ...causes] = [...lackOfRoom(disk, name), ...(isOnline ? missedRuns(disk, name, now) : [])];
    if (!first) return [];
    return [
      {
        kind: "snapshots-at-risk",
        level: "at-risk",
        about: { kind: "resource", name: disk.resource },
        phrase: first,
        causes,
        since: null,
        remedies: [
          ...(snapshotToEnlarge(disk.stores)
            ? [{ do: "enlarge-snapshot" as const, resource: disk.resource }]
            : []),
          { do: "storage" },
        ],
      },
    ];
  });

const lackOfRoom = ({ stores }: SnapshotDisk, disk: string): Phrase[] =>
  stores.flatMap((store) => [
    ...(isNearlyFull(store) && store.snapshots.length > 0
      ? [phrase("attention.pool-filling", { disk, node: store.node, percent: store.usedPercent ?? 0 })]
      : []),
    ...store.snapshots.flatMap((each) => {
      const { name: snapshot, state, room } = each;
      if (state === "full") return [phrase("attention.snapshot-full", { disk, snapshot })];
      return isFilling(store, each)
        ? [phrase("attention.snapshot-filling", { disk, snapshot, percent: room?.usedPercent ?? 0 })]
        : [];
    }),
  ]);

const missedRuns = (
  { settings, export: exported, runs }: SnapshotDisk,
  disk: string,
  now: number,
): Phrase[] =>
  runs.flatMap((run) => {
    const intervalMs = intervalOf(settings);
    if (run.id === "schedule" && intervalMs && isBehind(run, intervalMs, now))
      return [phrase("attention.snapshot-missed", { disk }), ...causesOf(run)];
    if (
      run.id === exported?.folder &&
      isBehind(run, exported.everyMinutes && exported.everyMinutes * 60_000, now)
    )
      return [phrase("attention.export-missed", { disk }), ...causesOf(run)];
    return [];
  });
