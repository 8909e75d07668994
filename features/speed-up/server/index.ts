import { proposalHandlers } from "@/features/speed-up/server/proposal-handlers";
import { startRecordingQuietTime } from "@/features/speed-up/server/record-quiet-time";
import type { FeatureServer } from "@/server/feature-server";

export const speedUpServer = {
  handlers: proposalHandlers,
  start: startRecordingQuietTime,
  deleteWithCluster: async (tx, clusterId) => void (await tx.quietTime.deleteMany({ where: { clusterId } })),
} as const satisfies FeatureServer;
