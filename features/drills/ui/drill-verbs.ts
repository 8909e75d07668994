import { always, clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { scheduleDrillDialog, startDrillDialog } from "@/features/drills/ui/drill-dialogs";

export const drillVerbs: readonly Verb[] = [
  {
    id: "start-drill",
    label: "drills.verbs.start-drill",
    asks: "drill.run",
    on: inCluster,
    section: "drill",
    menus: {
      drill: { before: "more" },
      drills: { before: "more" },
      group: { endOf: "more" },
      resource: { endOf: "more" },
      node: { endOf: "more" },
      network: { endOf: "more" },
    },
    unavailable: clusterReady,
    run: ({ cluster, place }) =>
      cluster && { do: "dialog", dialog: startDrillDialog({ clusterId: cluster.id, about: place }) },
  },
  {
    id: "schedule-drill",
    label: "drills.verbs.schedule-drill",
    asks: "scheduleDrill",
    on: inCluster,
    section: "drill",
    menus: { drill: { before: "more" }, drills: { before: "more" }, group: { endOf: "more" } },
    unavailable: clusterReady,
    run: ({ cluster, place }) =>
      cluster && { do: "dialog", dialog: scheduleDrillDialog({ clusterId: cluster.id, about: place }) },
  },
  {
    id: "drills",
    label: "drills.verbs.drills",
    asks: null,
    on: inCluster,
    section: "drill",
    menus: { drill: { before: "more" } },
    unavailable: always,
    run: ({ cluster }) => cluster && { do: "go", place: { kind: "drills", clusterId: cluster.id } },
  },
];
