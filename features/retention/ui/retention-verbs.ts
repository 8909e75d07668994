import { always } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";

export const retentionVerbs: readonly Verb[] = [
  {
    id: "retention",
    label: "retention.verbs.retention",
    asks: "getRetention",
    on: "any",
    section: "look",
    menus: { view: { before: "audit" } },
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "retention" } }),
  },
];
