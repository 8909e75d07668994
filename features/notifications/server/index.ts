import type { WindowsOf } from "@/features/maintenance-windows/protocol";
import type { ReadPlannedFailures } from "@/features/notifications/protocol";
import { notificationHandlers, startNotifications } from "@/features/notifications/server/notifications";
import type { FeatureServer, Provided } from "@/server/feature-server";

interface Needs {
  plannedFailures: Provided<ReadPlannedFailures>;
  recentWindows: Provided<WindowsOf>;
}

export const notificationServer = (needs: Needs) =>
  ({
    handlers: notificationHandlers,
    subjectNames: {
      "notification-channels": async ({ notificationChannel }, id) =>
        (await notificationChannel.findUnique({ where: { id } }))?.name,
    },
    start: (parts) => startNotifications(parts, needs.plannedFailures(parts), needs.recentWindows(parts)),
  }) as const satisfies FeatureServer;
