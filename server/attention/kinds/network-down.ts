import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

export const networkDown: FindTrouble = ({ cluster }) =>
  cluster.state === "partitioned"
    ? []
    : Object.values(cluster.networks)
        .filter(({ state }) => state === "down" || state === "partitioned" || state === "path-lost")
        .map(({ name, reason, since }) => ({
          kind: "network-down",
          level: "at-risk",
          about: { kind: "network", name },
          since,
          phrase: phrase("attention.network-down", { network: name }),
          causes: reason ? [reason] : [],
          remedies: [{ do: "show", kind: "network", name }],
        }));
