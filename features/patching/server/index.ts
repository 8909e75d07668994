import { patchingOperations } from "@/features/patching/server/patching-operations";
import { updateSchedule } from "@/features/patching/server/planned-updates";
import { patchingHandlers } from "@/features/patching/server/update-check";
import {
  deleteUpdateWindow,
  scheduledUpdateTimes,
  updateWindowHandlers,
} from "@/features/patching/server/update-window";
import type { FeatureParts } from "@/server/feature-parts";
import type { FeatureServer } from "@/server/feature-server";

export const patchingServer = {
  handlers: (parts) => ({ ...patchingHandlers(parts), ...updateWindowHandlers(parts) }),
  operations: patchingOperations,
  schedule: updateSchedule,
  deleteWithCluster: deleteUpdateWindow,
  provides: {
    scheduledUpdates:
      ({ database }: FeatureParts) =>
      (clusterId: string, period: { from: number; to: number }) =>
        scheduledUpdateTimes(database, clusterId, period),
  },
} as const satisfies FeatureServer;
