import { ArrowRightLeft, BrushCleaning, CirclePlay, CircleStop, Wrench } from "lucide-react";
import { moveGroupDialog } from "@/components/groups/move-group-dialog";
import { moveTargets } from "@/components/groups/move-targets";
import { changeGroupDialog } from "@/components/shape/change-group-dialog";
import { beginnable, clusterReady, endable, isTied, maintained } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { Verb, VerbAction } from "@/components/verbs/verb";
import { confirmed, forMaintenance, forMember } from "@/components/verbs/verb-actions";
import { groupOf, resourceOf } from "@/components/verbs/verb-target";

const failResource = lazyDialog("fail-resource", () =>
  import("@/components/groups/fail-resource").then((m) => m.FailResource),
);
const moveDialog = (
  { clusterId, name: group }: { clusterId: string; name: string },
  node: string | null,
): VerbAction => ({ do: "dialog", dialog: moveGroupDialog({ clusterId, group, node }) });

export const groupVerbs: readonly Verb[] = [
  {
    id: "bring-online",
    icon: CirclePlay,
    asks: "group.bring-online",
    on: ["group", "resource"],
    many: true,
    section: "state",
    unavailable: (target) =>
      clusterReady(target) ??
      ((groupOf(target) ?? resourceOf(target))?.state === "online" ? "already-online" : maintained(target)),
    run: forMember("bring-online", false),
  },
  {
    id: "take-offline",
    icon: CircleStop,
    asks: "group.take-offline",
    on: ["group", "resource"],
    many: true,
    section: "state",
    unavailable: (target) =>
      clusterReady(target) ??
      ((groupOf(target) ?? resourceOf(target))?.state === "offline" ? "already-offline" : maintained(target)),
    run: forMember("take-offline", true),
  },
  {
    id: "move-group",
    icon: ArrowRightLeft,
    asks: "group.move",
    on: ["group"],
    section: "state",
    unavailable: (target) => {
      const why = clusterReady(target) ?? maintained(target);
      if (why) return why;
      const group = groupOf(target);
      const owner = group?.owner;
      if (group && (group.kind === "clone" || group.kind === "bundle")) return "everywhere";
      const others = Object.values(target.cluster?.nodes ?? {}).filter(
        (node) => node.state === "up" && node.name !== owner,
      );
      return others.length > 0 ? null : "one-node";
    },
    choices: ({ place, cluster }) =>
      place?.kind === "group" && cluster
        ? moveTargets(cluster, place.name)
            .filter(({ ready }) => ready)
            .map(({ node: { name } }) => ({ name, action: moveDialog(place, name) }))
        : [],
    run: ({ place }) => (place?.kind === "group" ? moveDialog(place, null) : null),
  },
  {
    id: "change-group",
    asks: "configuration.change",
    on: ["resource"],
    section: "state",
    unavailable: (target) => clusterReady(target) ?? (isTied(target) ? "tied" : null),
    run: ({ place }) =>
      place?.kind === "resource"
        ? {
            do: "dialog",
            dialog: changeGroupDialog({ clusterId: place.clusterId, resource: place.name, group: null }),
          }
        : null,
  },
  {
    id: "clean",
    icon: BrushCleaning,
    asks: "resource.clean",
    on: ["group", "resource"],
    many: true,
    section: "state",
    unavailable: clusterReady,
    run: forMember("clean", false),
  },
  {
    id: "clean-all",
    icon: BrushCleaning,
    asks: "cluster.clean",
    on: ["cluster"],
    section: "state",
    unavailable: (target) =>
      clusterReady(target) ??
      (Object.values(target.cluster?.resources ?? {}).some(({ failCounts }) => failCounts.length > 0) ||
      (target.cluster?.failures.length ?? 0) > 0
        ? null
        : "no-failures"),
    run: ({ cluster }) => cluster && confirmed({ type: "cluster.clean", clusterId: cluster.id }),
  },
  {
    id: "fail",
    asks: "resource.fail",
    on: ["resource"],
    section: "state",
    unavailable: (target) =>
      clusterReady(target) ?? ((resourceOf(target)?.nodes.length ?? 0) > 0 ? null : "runs-nowhere"),
    run: ({ place }) =>
      place?.kind === "resource"
        ? {
            do: "dialog",
            dialog: failResource({ clusterId: place.clusterId, resource: place.name }),
          }
        : null,
  },
  {
    id: "begin-maintenance",
    asks: "cluster.maintenance",
    on: ["cluster", "node", "group", "resource"],
    section: "state",
    unavailable: (target) => clusterReady(target) ?? beginnable(target),
    run: forMaintenance(true),
  },
  {
    id: "end-maintenance",
    icon: Wrench,
    asks: "cluster.maintenance",
    on: ["cluster", "node", "group", "resource"],
    section: "state",
    unavailable: (target) => clusterReady(target) ?? endable(target),
    run: forMaintenance(false),
  },
];
