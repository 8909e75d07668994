import { always } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";

export const backupVerbs: readonly Verb[] = [
  {
    id: "backups",
    label: "backups.verbs.backups",
    asks: "getBackups",
    on: "any",
    section: "look",
    menus: { view: { before: "audit" } },
    unavailable: always,
    run: () => ({ do: "go", place: { kind: "backups" } }),
  },
];
