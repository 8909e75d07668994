import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

/** The cluster service runs nowhere, or no agent says whether it does. */
export const clusterStopped: FindTrouble = ({ cluster }) => {
  const { name, state, reason, since } = cluster;
  const about = { kind: "cluster", name } as const;
  if (state === "down" && reason?.code === "reason.all-stopped")
    return [
      {
        kind: "cluster-stopped",
        level: "down",
        about,
        since,
        causes: [],
        phrase: phrase("attention.cluster-stopped", { cluster: name }),
        remedies: [{ do: "start-cluster" }],
        isClusterWide: true,
      },
    ];
  if (state !== "unknown") return [];
  return [
    {
      kind: "cluster-unknown",
      level: "at-risk",
      about,
      since,
      remedies: [],
      isClusterWide: true,
      phrase: phrase("attention.cluster-unknown", { cluster: name }),
      causes: reason ? [reason] : [],
    },
  ];
};
