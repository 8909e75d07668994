import type { Place } from "@/components/place/place";
import { always } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";

export const logVerbs: readonly Verb[] = [
  {
    id: "show-log",
    label: "logs.verbs.show-log",
    asks: "readLogs",
    on: inCluster,
    section: "look",
    menus: {
      group: { before: "history" },
      resource: { before: "history" },
      node: { before: "history" },
      "unfinished-cluster": { before: "events" },
      view: { before: "why" },
    },
    unavailable: always,
    run: ({ cluster, place }) => cluster && { do: "go", place: logsOf(cluster.id, place) },
  },
];

function logsOf(clusterId: string, place: Place | null): Place {
  const logs = { kind: "logs", clusterId } as const;
  if (place?.kind === "node") return { ...logs, node: place.name };
  return place?.kind === "group" || place?.kind === "resource" ? { ...logs, resource: place.name } : logs;
}
