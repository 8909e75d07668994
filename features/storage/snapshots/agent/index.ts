import type { FeatureAgent } from "@/agent/feature-agent";
import { readSnapshots } from "@/features/storage/snapshots/agent/read-snapshots";
import { deleteExportKey } from "@/features/storage/snapshots/agent/remote-shell";
import { snapshotCommands } from "@/features/storage/snapshots/agent/snapshot-commands";
import { snapshotExecutors } from "@/features/storage/snapshots/agent/snapshot-tasks";

export const snapshotAgent = {
  executors: snapshotExecutors,
  readers: { snapshots: { units: [], read: readSnapshots } },
  leave: deleteExportKey,
  commands: snapshotCommands,
} as const satisfies FeatureAgent;
