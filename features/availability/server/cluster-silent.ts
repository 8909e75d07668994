import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { ServiceWatch } from "@/features/availability/server/service-watch";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Agents need some seconds to reconnect after a start of the console. */
const SILENT_FOR_MS = 5000;

/** No agent and no measured service that should be online answers. */
export const clusterSilent =
  (watch: Pick<ServiceWatch, "describe" | "spans">): FindTrouble =>
  ({ cluster, definition, now }) => {
    if (Object.values(cluster.nodes).some(({ agent }) => agent !== "silent")) return [];
    const measured = groupsOf(definition).flatMap(({ name: group, online }) => {
      const service = { clusterId: cluster.id, group };
      const { status } = watch.describe(service);
      const isMeasured = online && (status === "up" || status === "down");
      return (isMeasured && watch.spans.last(service)) || [];
    });
    if (measured.length === 0 || measured.some(({ up }) => up)) return [];
    const since = Math.max(...measured.map(({ from }) => from));
    if (now - since < SILENT_FOR_MS) return [];
    return [
      {
        kind: "cluster-silent",
        level: "down",
        about: { kind: "cluster", name: cluster.name },
        phrase: phrase("attention.cluster-silent", { cluster: cluster.name }),
        causes: [phrase("attention.cluster-silent-cure", { nodes: Object.keys(cluster.nodes).join(", ") })],
        since,
        remedies: [{ do: "show-help", topic: "power-cut" }, { do: "availability" }],
        isClusterWide: true,
      },
    ];
  };
