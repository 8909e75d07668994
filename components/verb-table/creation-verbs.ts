import { Play, SquarePlus } from "lucide-react";
import { adoptClusterDialog } from "@/components/adopt/adopt-cluster-dialog";
import { foundClusters } from "@/components/adopt/found-clusters";
import { changeable, clusterReady, freeServers } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog, confirmed } from "@/components/verbs/verb-actions";

const newCluster = lazyDialog("new-cluster", () =>
  import("@/components/wizard/new-cluster-wizard").then((m) => m.NewClusterWizard),
);
const joinServer = lazyDialog("join-server", () =>
  import("@/components/servers/join-server").then((m) => m.JoinServer),
);
const newResource = lazyDialog("new-resource", () =>
  import("@/components/groups/new-resource").then((m) => m.NewResource),
);

export const creationVerbs: readonly Verb[] = [
  {
    id: "new-cluster",
    icon: SquarePlus,
    asks: "cluster.create",
    on: "any",
    section: "make",
    unavailable: changeable,
    run: () => ({ do: "dialog", dialog: newCluster() }),
  },
  {
    id: "adopt-cluster",
    asks: "cluster.adopt",
    on: "any",
    section: "make",
    unavailable: (target) =>
      changeable(target) ?? (foundClusters(target.state).length > 0 ? null : "none-found"),
    run: () => ({ do: "dialog", dialog: adoptClusterDialog({ cluster: null }) }),
  },
  {
    id: "join-server",
    asks: "createJoinToken",
    on: "any",
    section: "make",
    unavailable: changeable,
    run: () => ({ do: "dialog", dialog: joinServer() }),
  },
  {
    id: "add-node",
    asks: "cluster.add-node",
    on: ["cluster", "nodes"],
    section: "make",
    unavailable: (target) => clusterReady(target) ?? (freeServers(target) ? null : "needs-servers"),
    run: clusterDialog("add-node", () =>
      import("@/components/wizard/add-node-wizard").then((m) => m.AddNodeWizard),
    ),
  },
  {
    id: "new-group",
    asks: "group.create",
    on: inCluster,
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-group", () => import("@/components/groups/new-group").then((m) => m.NewGroup)),
  },
  {
    id: "new-resource",
    asks: "resource.create",
    on: inCluster,
    section: "make",
    unavailable: clusterReady,
    run: ({ cluster, place }) =>
      cluster && {
        do: "dialog",
        dialog: newResource({
          clusterId: cluster.id,
          group: place?.kind === "group" ? place.name : null,
        }),
      },
  },
  {
    id: "new-network",
    asks: "configuration.change",
    on: ["cluster", "networks", "network"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-network", () =>
      import("@/components/networks/new-network").then((m) => m.NewNetwork),
    ),
  },
  {
    id: "new-fence-device",
    asks: "configuration.change",
    on: ["cluster", "fence-devices", "fence-device"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-fence-device", () =>
      import("@/components/fencing/new-fence-device").then((m) => m.NewFenceDevice),
    ),
  },
  {
    id: "resume-creation",
    icon: Play,
    asks: "cluster.resume-create",
    on: ["cluster"],
    section: "state",
    unavailable: (target) => changeable(target) ?? (target.cluster?.creation ? null : "not-creating"),
    run: ({ cluster }) =>
      cluster && { do: "request", draft: { type: "cluster.resume-create", clusterId: cluster.id } },
  },
  {
    id: "undo-creation",
    asks: "cluster.undo-create",
    on: ["cluster"],
    section: "state",
    unavailable: (target) => changeable(target) ?? (target.cluster?.creation ? null : "not-creating"),
    run: ({ cluster }) => cluster && confirmed({ type: "cluster.undo-create", clusterId: cluster.id }),
  },
];
