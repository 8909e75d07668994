import { lazyDialog } from "@/components/verbs/lazy-dialog";

export const startDrillDialog = lazyDialog("start-drill", () =>
  import("@/features/drills/ui/start-drill").then((m) => m.StartDrill),
);
export const scheduleDrillDialog = lazyDialog("schedule-drill", () =>
  import("@/features/drills/ui/schedule-drill").then((m) => m.ScheduleDrill),
);
