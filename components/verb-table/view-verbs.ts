import { RefreshCw, Settings2 } from "lucide-react";
import type { Place } from "@/components/place/place";
import { propertiesDialog } from "@/components/properties/properties-dialog";
import { always } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const viewVerbs: readonly Verb[] = [
  {
    id: "what-if",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: clusterDialog("what-if", () => import("@/components/why/what-if").then((m) => m.WhatIf)),
  },
  {
    id: "revisions",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: clusterDialog("revisions", () =>
      import("@/components/properties/revisions").then((m) => m.Revisions),
    ),
  },
  {
    id: "configuration",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: clusterDialog("configuration", () =>
      import("@/components/configuration/configuration-elements").then((m) => m.ConfigurationElements),
    ),
  },
  {
    id: "history",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: ({ cluster, place }) => cluster && { do: "go", place: historyOf(cluster.id, place) },
  },
  {
    id: "palette",
    asks: null,
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "palette" }),
    shortcut: "Control+K",
  },
  {
    id: "refresh",
    icon: RefreshCw,
    asks: null,
    on: "any",
    section: "look",
    unavailable: always,
    run: () => ({ do: "resync" }),
    shortcut: "F5",
  },
  {
    id: "properties",
    icon: Settings2,
    asks: null,
    on: [
      "cluster",
      "group",
      "resource",
      "network",
      "interface",
      "node",
      "server",
      "resource-type",
      "fence-device",
    ],
    section: "end",
    unavailable: always,
    run: ({ place }) => place && { do: "dialog", dialog: propertiesDialog(place) },
    shortcut: "Alt+Enter",
  },
];

function historyOf(clusterId: string, place: Place | null): Place {
  if (place?.kind !== "node" && place?.kind !== "group" && place?.kind !== "resource")
    return { kind: "history", clusterId };
  return { kind: "history", clusterId, about: { kind: place.kind, name: place.name } };
}
