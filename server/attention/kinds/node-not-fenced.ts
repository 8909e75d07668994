import { SECOND_MS } from "@/common/time-units";
import { applicationNames } from "@/protocol/application-service";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble, Situation } from "@/server/attention/situation";
import { FENCING_HANGS_MS } from "@/server/clusters/service-down";
import { canFence, unfenceable } from "@/server/clusters/unfenceable";

/** Lost nodes that could not be fenced. Their groups stay down. */
export const nodeNotFenced: FindTrouble = (situation) => {
  const { cluster, definition, now } = situation;
  const stuck = unfenceable(definition, cluster.fencing.enabled, cluster.fencing.devices);
  return Object.values(cluster.nodes)
    .filter(({ name, state, since }) => {
      if (state !== "fencing") return false;
      return (
        stuck.includes(name) ||
        since === null ||
        now - since >= FENCING_HANGS_MS + knownWaitMs(name, situation)
      );
    })
    .map(({ name: node, since }) => {
      const waiting = waitingFor(node, situation);
      const applicationOf = applicationNames(cluster.applications);
      return {
        kind: "node-not-fenced",
        about: { kind: "node", name: node },
        since,
        level: waiting.length > 0 ? "down" : "at-risk",
        phrase: phrase("attention.node-not-fenced", { node }),
        causes:
          waiting.length > 0 ? [phrase("attention.waits-for-fencing", { groups: waiting.join(", ") })] : [],
        remedies: [{ do: "confirm-off", node }],
        lacks: [node],
        applications: [...new Set(waiting.flatMap((group) => applicationOf.get(group) ?? []))],
      };
    });
};

/** Healthy fencing takes at least the node's fencing delay, and the slowest answer in its device's last test. */
function knownWaitMs(node: string, { cluster }: Situation): number {
  const waits = Object.values(cluster.fencing.devices)
    .filter(({ plugs }) => canFence(plugs, node))
    .map(({ delay, test }) => {
      const answersMs = test?.answers.flatMap(({ tookMs }) => tookMs ?? []) ?? [];
      return (delay?.node === node ? delay.seconds * SECOND_MS : 0) + Math.max(0, ...answersMs);
    });
  return Math.max(0, ...waits);
}

/** Groups whose last known owner is this node. */
const waitingFor = (node: string, { cluster }: Situation) =>
  Object.values(cluster.groups)
    .filter(({ resources }) =>
      resources.some((name) => {
        const reason = cluster.resources[name]?.reason;
        return reason?.code === "reason.owner-not-vouched" && reason.params.node === node;
      }),
    )
    .map(({ name }) => name);
