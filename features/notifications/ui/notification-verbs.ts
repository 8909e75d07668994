import { always } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";

export const notificationVerbs: readonly Verb[] = [
  {
    id: "notifications",
    label: "notifications.verbs.notifications",
    asks: "listNotificationChannels",
    on: "any",
    section: "look",
    menus: { view: { before: "audit" } },
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "notifications" } }),
  },
];
