import { fenceAttemptSeconds } from "@/compiler/editing/fence-timeouts";
import { applicationNames } from "@/protocol/application-service";
import { watchdogWaitMs } from "@/protocol/head-start";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { cannotBeFenced } from "@/server/attention/cannot-be-fenced";
import { nodeRemedies } from "@/server/attention/node-remedies";
import type { FindTrouble, Situation } from "@/server/attention/situation";
import { FENCING_HANGS_MS } from "@/server/clusters/service-down";

/** Lost nodes that could not be fenced. Their groups stay down. */
export const nodeNotFenced: FindTrouble = (situation) => {
  const { cluster, now } = situation;
  return Object.values(cluster.nodes)
    .filter(({ name, state, since }) => {
      if (state !== "fencing") return false;
      return (
        cannotBeFenced(name, situation) ||
        since === null ||
        now - since >= FENCING_HANGS_MS + watchdogWaitMs(cluster)
      );
    })
    .map((lost) => {
      const { name: node, since } = lost;
      const waiting = waitingFor(node, situation);
      const applicationOf = applicationNames(cluster.applications);
      const remedies = nodeRemedies(lost, situation);
      return {
        kind: "node-not-fenced",
        about: { kind: "node", name: node },
        since,
        level: waiting.length > 0 ? "down" : "at-risk",
        phrase: phrase(remedies.length === 0 ? "attention.fencing-slow" : "attention.node-not-fenced", {
          node,
        }),
        causes: [
          ...(waiting.length > 0
            ? [phrase("attention.waits-for-fencing", { groups: waiting.join(", ") })]
            : []),
          ...runningAttempt(node, situation),
        ],
        remedies,
        lacks: [node],
        applications: [...new Set(waiting.flatMap((group) => applicationOf.get(group) ?? []))],
      };
    });
};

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

/** Pacemaker can wait out its timeout even after the device has refused: it may have asked the lost node to fence itself. */
function runningAttempt(node: string, { cluster: { fencing }, definition }: Situation): Phrase[] {
  const attempt = fencing.history.find(({ target, status }) => target === node && status === "pending");
  if (!attempt) return [];
  const seconds = fenceAttemptSeconds(definition, node, attempt.action);
  return [phrase("attention.fencing-attempt", { seconds })];
}
