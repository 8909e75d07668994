import { changeable } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { inCluster, type Verb } from "@/components/verbs/verb";

const dialog = lazyDialog("schedule-move", () =>
  import("@/features/planning/ui/schedule-move").then((m) => m.ScheduleMove),
);

export const scheduledMoveVerbs: readonly Verb[] = [
  {
    id: "schedule-move",
    label: "scheduledMoves.verbs.schedule-move",
    asks: "scheduleMove",
    on: inCluster,
    section: "state",
    menus: { planning: { before: "more" }, group: { endOf: "more" } },
    unavailable: changeable,
    run: ({ cluster, place }) =>
      cluster && {
        do: "dialog",
        dialog: dialog({ clusterId: cluster.id, group: place?.kind === "group" ? place.name : null }),
      },
  },
];
