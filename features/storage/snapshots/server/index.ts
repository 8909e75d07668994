import { requireNoInitiators } from "@/features/storage/iscsi-target/server/require-no-initiators";
import { termRecords } from "@/features/storage/remote-site/server/term-records";
import { snapshotFileHandlers } from "@/features/storage/snapshots/server/file-handlers";
import { halfRestored } from "@/features/storage/snapshots/server/half-restored";
import { snapshotOperations } from "@/features/storage/snapshots/server/snapshot-operations";
import { snapshotDisksPart } from "@/features/storage/snapshots/server/snapshot-state";
import { snapshotsAtRisk } from "@/features/storage/snapshots/server/snapshots-at-risk";
import type { FeatureServer } from "@/server/feature-server";

export const snapshotServer = {
  operations: (parts) => snapshotOperations(parts, requireNoInitiators, termRecords),
  handlers: snapshotFileHandlers,
  states: { snapshotDisks: snapshotDisksPart },
  troubles: [snapshotsAtRisk, halfRestored],
} as const satisfies FeatureServer;
