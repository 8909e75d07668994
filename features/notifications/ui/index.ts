import { Bell } from "lucide-react";
import type { FeatureUi } from "@/components/feature-ui";
import { notificationVerbs } from "@/features/notifications/ui/notification-verbs";

export const notificationUi = {
  verbs: notificationVerbs,
  pages: {
    notifications: () =>
      import("@/features/notifications/ui/notifications-page").then((m) => m.NotificationsPage),
  },
  dashboardHints: {
    notifications: () => import("@/features/notifications/ui/setup-hint").then((m) => m.SetupHint),
  },
  pageIcons: { notifications: Bell },
} as const satisfies FeatureUi;
