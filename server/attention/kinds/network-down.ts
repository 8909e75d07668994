import { phrase } from "@/protocol/phrase";
import type { FindTrouble, Situation } from "@/server/attention/situation";

/** The links of a node that joins need some seconds to come up. */
const LINKS_UP_WITHIN_MS = 30_000;

export const networkDown: FindTrouble = (situation) =>
  situation.cluster.state === "partitioned"
    ? []
    : Object.values(situation.cluster.networks)
        .filter(({ state }) => state === "down" || state === "partitioned" || state === "path-lost")
        .filter(({ since }) => !cameWithJoin(since, situation))
        .map(({ name, reason, since }) => ({
          kind: "network-down",
          level: "at-risk",
          about: { kind: "network", name },
          since,
          phrase: phrase("attention.network-down", { network: name }),
          causes: reason ? [reason] : [],
          remedies: [{ do: "show", kind: "network", name }],
        }));

const cameWithJoin = (downSince: number | null, { cluster, now }: Situation): boolean =>
  Object.values(cluster.nodes).some(
    ({ state, since }) =>
      state === "joining" && since !== null && now - since < LINKS_UP_WITHIN_MS && (downSince ?? 0) >= since,
  );
