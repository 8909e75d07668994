import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** Two parts of the cluster run and do not see each other. */
export const partitioned: FindTrouble = ({ cluster }) => {
  if (cluster.state !== "partitioned") return [];
  const { one = "", other = "" } = cluster.reason?.params ?? {};
  const lost = Object.values(cluster.networks).filter(({ state }) => state !== "up" && state !== "disabled");
  return [
    {
      kind: "partitioned",
      level: "down",
      about: { kind: "cluster", name: cluster.name },
      phrase: phrase("attention.partitioned", { one, other }),
      causes: lost.map(({ name }) => phrase("attention.network-down", { network: name })),
      since: cluster.since,
      isClusterWide: true,
      remedies: lost.map(({ name }) => ({ do: "show", kind: "network", name })),
    },
  ];
};
