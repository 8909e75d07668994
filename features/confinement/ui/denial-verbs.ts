import { always } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { Verb } from "@/components/verbs/verb";
import { groupOf, type Target } from "@/components/verbs/verb-target";

const dialog = lazyDialog("denials", () =>
  import("@/features/confinement/ui/denials").then((m) => m.Denials),
);

const resourcesOf = (target: Target): string[] =>
  target.place?.kind === "resource" ? [target.place.name] : (groupOf(target)?.resources ?? []);

export const denialVerbs: readonly Verb[] = [
  {
    id: "show-denials",
    label: "confinement.verbs.show-denials",
    asks: "listDenials",
    on: ["group", "resource"],
    section: "look",
    unavailable: always,
    concerns: (target) =>
      (target.cluster?.attention ?? []).some(
        ({ kind, about }) => kind === "access-denied" && resourcesOf(target).includes(about.name),
      ),
    run(target) {
      const { place } = target;
      if (place?.kind !== "group" && place?.kind !== "resource") return null;
      return {
        do: "dialog",
        dialog: dialog({ clusterId: place.clusterId, name: place.name, resources: resourcesOf(target) }),
      };
    },
  },
];
