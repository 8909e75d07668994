import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

export const drift: FindTrouble = ({ cluster }) =>
  cluster.drift
    ? [
        {
          kind: "drift",
          level: "notice",
          about: { kind: "cluster", name: cluster.name },
          causes: [],
          phrase: phrase("attention.drift", { count: cluster.drift.count }),
          since: cluster.drift.since,
          remedies: [{ do: "take-over-changes" }, { do: "put-back" }],
        },
      ]
    : [];
