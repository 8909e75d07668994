import type { ClusterState } from "@/protocol/console-state";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { toleratedPauseMs } from "@/protocol/timing";
import { unfitFor } from "@/protocol/timing-fitness";
import type { FindTrouble } from "@/server/attention/situation";

const MOST_CAUSES = 6;

/** Hosts or networks that were measured as too slow for the detection timing in use, or values that do not fit each other. */
export const timingUnfit: FindTrouble = ({ cluster }) => {
  const { tokenMs, linkMode } = cluster.timing;
  if (tokenMs === null) return [];
  const measured = unfitFor({ tokenMs, linkMode: linkMode ?? "passive" }, cluster).filter(
    (each) => each.what !== "not-measured",
  );
  const ofPings = pingCauses(cluster.timing);
  if (measured.length + ofPings.length === 0) return [];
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
      causes: [...ofPings, ...causes],
      since: measured.length > 0 ? Math.min(...measured.map(({ at }) => at)) : null,
      remedies: [{ do: "configure", what: "timing" }],
    },
  ];
};

function pingCauses({
  tokenMs,
  consensusMs,
  pingIntervalMs,
  pingTimeoutMs,
}: ClusterState["timing"]): Phrase[] {
  if (!tokenMs || !consensusMs || !pingIntervalMs || !pingTimeoutMs) return [];
  const ms = toleratedPauseMs({ tokenMs, consensusMs, pingIntervalMs, pingTimeoutMs });
  return ms < tokenMs / 2 ? [phrase("attention.timing-pings", { ms })] : [];
}
