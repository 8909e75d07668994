import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { unfitFor } from "@/protocol/timing-fitness";
import type { FindTrouble } from "@/server/attention/situation";

const MOST_CAUSES = 6;

/** Hosts or networks that were measured as too slow for the detection timing in use. */
export const timingUnfit: FindTrouble = ({ cluster }) => {
  const { tokenMs, linkMode } = cluster.timing;
  if (tokenMs === null) return [];
  const measured = unfitFor({ tokenMs, linkMode: linkMode ?? "passive" }, cluster).filter(
    (each) => each.what !== "not-measured",
  );
  if (measured.length === 0) return [];
  const causes = measured.slice(0, MOST_CAUSES).map((each): Phrase => {
    const figures = { ms: each.ms, limit: each.limitMs };
    return each.what === "pause"
      ? phrase("attention.timing-pause", { node: each.node, ...figures })
      : phrase("attention.timing-round-trip", {
          from: each.from,
          to: each.to,
          network: each.network,
          ...figures,
        });
  });
  return [
    {
      kind: "timing-unfit",
      level: "at-risk",
      about: { kind: "cluster", name: cluster.name },
      phrase: phrase("attention.timing-unfit"),
      causes,
      since: Math.min(...measured.map(({ at }) => at)),
      remedies: [{ do: "configure", what: "timing" }],
    },
  ];
};
