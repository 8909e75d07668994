import { Power, RefreshCw } from "lucide-react";
import { applicationToDelete } from "@/components/applications/application-to-delete";
import { propertiesDialog } from "@/components/properties/properties-dialog";
import { standingOf } from "@/components/state/agent-standing";
import {
  agentsReady,
  agentUpdatable,
  changeable,
  clusterReady,
  clusterStartable,
  clusterStoppable,
} from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { confirmed, nodeDialog } from "@/components/verbs/verb-actions";
import { clusterServers, groupOf, nodeOf, serverOf, serversAt } from "@/components/verbs/verb-target";

const stopCluster = lazyDialog("stop-cluster", () =>
  import("@/components/shape/typed-confirmation").then((m) => m.TypedConfirmation),
);
const destroyCluster = lazyDialog("destroy-cluster", () =>
  import("@/components/shape/typed-confirmation").then((m) => m.TypedConfirmation),
);
const evictNode = lazyDialog("evict-node", () =>
  import("@/components/shape/typed-confirmation").then((m) => m.TypedConfirmation),
);
const renameObject = lazyDialog("rename", () =>
  import("@/components/shape/rename-object").then((m) => m.RenameObject),
);
const removeNetwork = lazyDialog("remove-network", () =>
  import("@/components/networks/remove-network").then((m) => m.RemoveNetwork),
);
const removeFenceDevice = lazyDialog("remove-fence-device", () =>
  import("@/components/fencing/remove-fence-device").then((m) => m.RemoveFenceDevice),
);
const deleteResource = lazyDialog("delete-resource", () =>
  import("@/components/shape/delete-resource").then((m) => m.DeleteResource),
);
const deleteApplication = lazyDialog("delete-application", () =>
  import("@/components/applications/delete-application").then((m) => m.DeleteApplication),
);
const forgetServer = lazyDialog("forget-server", () =>
  import("@/components/servers/forget-server").then((m) => m.ForgetServer),
);

export const lifecycleVerbs: readonly Verb[] = [
  {
    id: "start-cluster",
    icon: Power,
    asks: "cluster.start-service",
    on: ["cluster"],
    section: "state",
    unavailable: (target) => changeable(target) ?? clusterStartable(target),
    run: ({ cluster }) =>
      cluster && { do: "request", draft: { type: "cluster.start-service", clusterId: cluster.id } },
  },
  {
    id: "stop-cluster",
    asks: "cluster.stop-service",
    on: ["cluster"],
    section: "state",
    unavailable: (target) => changeable(target) ?? clusterStoppable(target),
    run: ({ cluster }) =>
      cluster && { do: "dialog", dialog: stopCluster({ about: "stop", clusterId: cluster.id }) },
  },
  {
    id: "replace-server",
    asks: "node.replace-server",
    on: ["node"],
    section: "end",
    unavailable: (target) =>
      changeable(target) ?? (nodeOf(target)?.agent === "connected" ? "server-there" : null),
    run: nodeDialog("replace-server", () =>
      import("@/components/shape/replace-server").then((m) => m.ReplaceServer),
    ),
  },
  {
    id: "evict",
    asks: "node.evict",
    on: ["node"],
    section: "end",
    unavailable: (target) =>
      clusterReady(target) ?? (Object.keys(target.cluster?.nodes ?? {}).length > 1 ? null : "last-node"),
    run: ({ place }) =>
      place?.kind === "node"
        ? { do: "dialog", dialog: evictNode({ about: "node", clusterId: place.clusterId, node: place.name }) }
        : null,
  },
  {
    id: "rename",
    asks: "configuration.change",
    on: ["cluster", "group", "resource", "network"],
    section: "end",
    shortcut: "F2",
    unavailable: clusterReady,
    run: ({ place }) => {
      // Their name is the first field of their properties.
      if (place?.kind === "network" || place?.kind === "cluster")
        return { do: "dialog", dialog: propertiesDialog(place) };
      return place?.kind === "group" || place?.kind === "resource"
        ? { do: "dialog", dialog: renameObject({ place }) }
        : null;
    },
  },
  {
    id: "delete",
    asks: "group.delete",
    on: ["group", "resource", "network", "fence-device"],
    section: "end",
    shortcut: "Delete",
    unavailable: clusterReady,
    run: (target) => {
      const { place } = target;
      if (place?.kind === "network") {
        const { clusterId, name: network } = place;
        return { do: "dialog", dialog: removeNetwork({ clusterId, network }) };
      }
      if (place?.kind === "fence-device") {
        const { clusterId, name: device } = place;
        return { do: "dialog", dialog: removeFenceDevice({ clusterId, device }) };
      }
      if (place?.kind !== "group" && place?.kind !== "resource") return null;
      const application =
        target.cluster && applicationToDelete(target.cluster, { kind: place.kind, name: place.name });
      if (application) {
        const { clusterId, name: part } = place;
        return { do: "dialog", dialog: deleteApplication({ clusterId, name: application.name, part }) };
      }
      if (place.kind === "group") {
        const { clusterId, name: group } = place;
        const resources = groupOf(target)?.resources ?? [];
        return confirmed({ type: "group.delete", clusterId, group, resources });
      }
      const { clusterId, name: resource } = place;
      return { do: "dialog", dialog: deleteResource({ clusterId, resource }) };
    },
  },
  {
    id: "release-cluster",
    asks: "cluster.release",
    on: ["cluster"],
    section: "end",
    unavailable: (target) => changeable(target) ?? (target.cluster?.creation ? "creating" : null),
    run: ({ cluster }) => cluster && confirmed({ type: "cluster.release", clusterId: cluster.id }),
  },
  {
    id: "destroy-cluster",
    asks: "cluster.destroy",
    on: ["cluster"],
    section: "end",
    unavailable: (target) => changeable(target) ?? (target.cluster?.creation ? "creating" : null),
    run: ({ cluster }) =>
      cluster && { do: "dialog", dialog: destroyCluster({ about: "cluster", clusterId: cluster.id }) },
  },
  {
    id: "update-agent",
    icon: RefreshCw,
    asks: "agents.update",
    on: ["server", "node"],
    section: "state",
    unavailable: (target) => changeable(target) ?? agentUpdatable(serversAt(target), target.state),
    run: (target) => confirmed({ type: "agents.update", serverIds: serversAt(target).map(({ id }) => id) }),
  },
  {
    id: "update-agents",
    asks: "agents.update",
    on: inCluster,
    section: "state",
    unavailable: (target) => agentsReady(target) ?? agentUpdatable(clusterServers(target), target.state),
    run: (target) =>
      confirmed({
        type: "agents.update",
        serverIds: clusterServers(target)
          .filter((server) => standingOf(server, target.state.agent) === "another")
          .map(({ id }) => id),
      }),
  },
  {
    id: "forget-server",
    asks: "forgetServer",
    on: ["server"],
    section: "end",
    unavailable: (target) => changeable(target) ?? (serverOf(target)?.clusterId ? "in-cluster" : null),
    run: ({ place }) =>
      place?.kind === "server" ? { do: "dialog", dialog: forgetServer({ serverId: place.id }) } : null,
  },
];
