import type { NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { type Evidence, isOurs, type NodeEvidence } from "@/server/clusters/evidence";
import { nobodyTells } from "@/server/clusters/reasons";

export interface Judged<S extends string> {
  state: S;
  reason: Phrase | null;
}
type JudgedNode = Judged<NodeState["state"]>;

/** One node's state. Without a live agent only a live quorate peer can say more than "unknown". */
export function nodeState(
  node: NodeEvidence,
  evidence: Evidence,
  definition: Definition,
  creating: boolean,
): JudgedNode {
  const { name } = node.definition;
  const { chosen } = evidence;
  const by = chosen?.node ?? "";
  const seen = chosen?.pacemaker.nodes.find((entry) => entry.name === name);
  const fenced = chosen?.pacemaker.fencing.some(
    ({ target, status }) => target === name && status === "pending",
  );
  if (chosen && (seen?.unclean || fenced)) {
    const can = chosen.pacemaker.quorate && chosen.pacemaker.fencingEnabled;
    if (can) return { state: "fencing", reason: phrase("reason.being-fenced", { by }) };
    const code = node.view?.engine === "stopped" ? "reason.unclean-stopped" : "reason.unclean";
    return { state: "unknown", reason: phrase(code, { by }) };
  }
  if (!node.live || !node.view) {
    const unknown = (why: Phrase) => ({ state: "unknown" as const, reason: node.refusal ?? why });
    if (!chosen?.pacemaker.quorate) return unknown(phrase("reason.agent-silent", { node: name }));
    if (!seen) return unknown(phrase("reason.agent-silent-not-seen", { node: name, by }));
    return seen.online
      ? unknown(phrase("reason.agent-silent-seen-online", { node: name, by }))
      : { state: "down", reason: phrase("reason.seen-offline", { by }) };
  }
  const { view } = node;
  if (!isOurs(view, definition, evidence.changing)) {
    return { state: "down", reason: phrase("reason.other-cluster", { name: view.clusterName ?? "" }) };
  }
  // While the cluster is being created, a stopped service is no fault.
  if (creating && evidence.changing && (view.engine === "none" || view.engine === "stopped"))
    return { state: "joining", reason: phrase("reason.being-set-up") };
  if (view.engine === "none") return { state: "down", reason: phrase("reason.no-cluster-here") };
  if (view.engine === "stopped") return { state: "down", reason: phrase("reason.service-stopped") };
  if (view.engine === "starting" || !view.pacemaker)
    return joining(evidence, phrase("reason.service-starting"));
  if (!chosen) return { state: "unknown", reason: nobodyTells(evidence) };
  if (!seen?.online) {
    return evidence.sides
      ? { state: "unknown", reason: phrase("reason.cut-off", { by }) }
      : joining(evidence, phrase("reason.not-member-yet", { by }));
  }
  const rival = fencingRival(node, evidence);
  if (rival) return { state: "unknown", reason: phrase("reason.being-fenced", { by: rival }) };
  if (seen.pending) return { state: "joining", reason: phrase("reason.service-starting") };
  if (seen.maintenance || chosen.pacemaker.maintenance) return { state: "maintenance", reason: null };
  if (seen.shutdown) return { state: "draining", reason: phrase("reason.shutting-down") };
  if (seen.standby) {
    const busy = chosen.pacemaker.resources.some(
      (resource) => resource.active && resource.nodes.includes(name) && !resource.type.startsWith("stonith:"),
    );
    return busy
      ? { state: "draining", reason: phrase("reason.draining") }
      : { state: "paused", reason: phrase("reason.drained") };
  }
  if (node.definition.paused) return { state: "paused", reason: phrase("reason.paused") };
  if (!chosen.pacemaker.quorate) return { state: "up", reason: phrase("reason.no-quorum") };
  return { state: "up", reason: seen.health ? phrase(`reason.health-${seen.health}`) : null };
}

/** In a partition, each of two nodes tries to fence the other. The chosen view may be the loser's. */
const fencingRival = (
  { definition: { name } }: NodeEvidence,
  { nodes, sides }: Evidence,
): string | undefined =>
  nodes.find(
    ({ definition, view }) =>
      sides?.other.includes(definition.name) &&
      view?.pacemaker?.quorate &&
      view.pacemaker.fencing.some(({ target, status }) => target === name && status === "pending"),
  )?.definition.name;

/** A node whose agent is silent may have quorum, and be about to fence the one that starts. */
function joining({ nodes, chosen, changing }: Evidence, reason: Phrase): JudgedNode {
  const silent = changing || chosen?.pacemaker.quorate ? undefined : nodes.find(({ live }) => !live);
  return silent
    ? { state: "unknown", reason: phrase("reason.starting-unseen", { node: silent.definition.name }) }
    : { state: "joining", reason };
}
