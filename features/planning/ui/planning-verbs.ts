import { always } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { planningTabs } from "@/features/planning/page";

export const planningVerbs: readonly Verb[] = planningTabs.map(
  (tab) =>
    ({
      id: tab,
      label: `planning.verbs.${tab}`,
      asks: null,
      on: inCluster,
      section: "look",
      menus: { planning: { before: "more" }, view: { endOf: "planning" } },
      unavailable: always,
      run: ({ cluster }) => cluster && { do: "go", place: { kind: "planning", clusterId: cluster.id, tab } },
    }) as Verb,
);
