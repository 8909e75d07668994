import { heartbeatNetworks } from "@/compiler/corosync-conf/links";
import { transportOf } from "@/compiler/corosync-conf/transport";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { detectionMs, linkLossMs, toleratedPauseMs } from "@/protocol/timing";
import { unfitFor } from "@/protocol/timing-fitness";
import type { FindTrouble, Situation } from "@/server/attention/situation";

const MOST_CAUSES = 6;

/** Hosts or networks that were measured as too slow for the detection timing in use, or values that do not fit each other. */
export const timingUnfit: FindTrouble = (situation) => {
  const { cluster } = situation;
  const { tokenMs, linkMode } = cluster.timing;
  if (tokenMs === null) return [];
  const measured = unfitFor({ tokenMs, linkMode: linkMode ?? "passive" }, cluster).filter(
    (each) => each.what !== "not-measured",
  );
  const ofPings = pingCauses(situation);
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

function pingCauses({ cluster, definition }: Situation): Phrase[] {
  const { tokenMs, consensusMs, pingIntervalMs, pingTimeoutMs, linkMode } = cluster.timing;
  if (!tokenMs || !consensusMs || !pingIntervalMs || !pingTimeoutMs || !linkMode) return [];
  const running = { tokenMs, consensusMs, pingIntervalMs, pingTimeoutMs, linkMode };
  const ms = toleratedPauseMs(running);
  const switchesLate =
    linkMode === "passive" &&
    linkLossMs(running) > detectionMs(running) &&
    heartbeatNetworks(definition).length > 1;
  const causes = [
    ...(ms < tokenMs / 2 ? [phrase("attention.timing-pings", { ms })] : []),
    ...(switchesLate ? [phrase("attention.timing-switches-late")] : []),
  ];
  // Corosync reports ping times for the other transports too.
  return causes.length > 0 && transportOf(definition) === "knet" ? causes : [];
}
