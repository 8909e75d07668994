import { dataName } from "@/compiler/applications/data-name";
import { unfinishedRollback } from "@/features/storage/snapshots/model/rollback";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

export const halfRestored: FindTrouble = ({ cluster, definition }) =>
  cluster.snapshotDisks.flatMap(({ resource }) => {
    const rollback = unfinishedRollback(cluster, resource);
    if (!rollback || rollback.isRunning) return [];
    return [
      {
        kind: "half-restored",
        level: "down",
        about: { kind: "resource", name: resource },
        phrase: phrase("attention.half-restored", { disk: dataName(definition, resource) }),
        causes: rollback.source ? [] : [phrase("attention.rollback-source-missing")],
        since: null,
        remedies: [rollback.source ? { do: "finish-rollback", resource } : { do: "storage" }],
      },
    ];
  });
