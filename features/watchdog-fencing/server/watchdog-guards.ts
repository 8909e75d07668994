import { compile } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { fencingSayings } from "@/compiler/editing/fencing-state";
import { secondsOf } from "@/compiler/editing/seconds-of";
import { watchdogOptionNames } from "@/compiler/editing/watchdog-option";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { canFence } from "@/protocol/fencing";
import type { OperationRequest, RequestOf } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import type { Reports } from "@/server/operations/engine/node-settings";

type State = ClusterState | null;

/** A node is shown as down a moment after its fencing. */
const FENCED_BEFORE_DOWN_MS = 10_000;

const isMember = (node: NodeState | undefined) =>
  ["up", "paused", "draining", "maintenance"].includes(node?.state ?? "");

/** Refuses a request after which a healthy node would be reset, or a running one would count as reset. */
export function checkRequest(request: OperationRequest, definition: Definition, state: State): void {
  if (!definition.watchdogFencing && !state?.watchdogFencing) return;
  switch (request.type) {
    case "node.start-service":
      requireNotAwaited(state, request.node);
      break;
    case "node.stop-service":
    case "watchdog-fencing.test":
      requireNotAwaited(state, request.node);
      requireManaged(state, request.node);
      requireQuorumWithout(state, request.node);
      break;
    case "cluster.stop-service":
      for (const { name } of definition.nodes) requireManaged(state, name);
      break;
    case "cluster.destroy":
      requireMembers({ nodes: definition.nodes.filter(({ name }) => isMember(state?.nodes[name])) }, state);
      break;
    case "node.fence":
      requireFenceable(state, request);
      if (request.action !== "on") requireQuorumWithout(state, request.node);
      break;
    case "cluster.add-node":
      requireMembers(definition, state);
      requireWitnessVotes(state);
      break;
    case "node.evict":
      requireManaged(state, request.node);
      if (hasMaintenance(state)) requireNoneAstray(definition, state);
      // After an eviction that failed halfway, the witness can return only when the stopped node has left.
      if (state?.nodes[request.node]?.state !== "down" || !hasLostWitnessSection(state))
        requireWitnessVotes(state);
      if (definition.witness) requireMembers(definition, state, request.node);
      else requireQuorumWithout(state, request.node);
      break;
    case "cluster.put-back": {
      // Pacemaker would exit on a node without SBD.
      const nodes = state?.fencing.watchdog?.without.join(", ");
      if (nodes) throw problemError({ code: "watchdog.not-armed", params: { nodes } });
      if (hasMaintenance(state)) requireNoneAstray(definition, state);
      break;
    }
    case "cluster.maintenance":
    case "node.maintenance":
    case "group.maintenance":
    case "resource.maintenance":
      if (!request.on) requireNoneAstray(definition, state);
  }
}

/** The same for a change of the definition, whichever editor makes it (L1). */
export function checkChange(before: Definition, after: Definition, reports: Reports): void {
  if (!after.watchdogFencing) requireSbdForTimeout(before, after, reports);
  if (!before.watchdogFencing && !reports.state()?.watchdogFencing) return;
  // While the witness changes, the nodes need quorum without it.
  const witnessOf = (each: Definition) => JSON.stringify(each.witness && [each.witness, engineNameOf(each)]);
  if (witnessOf(before) !== witnessOf(after)) requireMembers(before, reports.state());
  const kept = maintenanceSettingsOf(after);
  if (hasMaintenance(reports.state()) && maintenanceSettingsOf(before).some((each) => !kept.includes(each)))
    requireNoneAstray(before, reports.state());
}

const maintenanceSettingsOf = (definition: Definition): string[] =>
  compile(definition, "masked").configuration.match(
    /<nvpair[^>]* name="(maintenance|maintenance-mode|is-managed)"[^>]*>/g,
  ) ?? [];

const hasMaintenance = (state: State): boolean =>
  state?.maintenance !== false ||
  [...Object.values(state.groups), ...Object.values(state.resources)].some(
    (each) => each.maintenance || each.state === "unmanaged",
  );

const hasLostWitnessSection = ({ drift }: ClusterState): boolean =>
  drift?.changes.some(({ field, theirs }) => field === "quorum.device.model" && theirs === null) ?? false;

export function requireWitnessVotes(state: State): void {
  if (state?.witness && state.witness.state !== "up") throw problemError({ code: "watchdog.witness-silent" });
}

/** A stop would disarm the watchdog that the others wait for, and a start would be fenced. In maintenance, nobody waits. */
function requireNotAwaited(state: State, node: string): void {
  if (state?.nodes[node]?.state === "fencing" && !state.maintenance)
    throw problemError({ code: "watchdog.awaited", params: { node } });
}

/** Pacemaker reports success after the timeout, whether or not a watchdog was armed. */
function requireFenceable(state: State, { node, action }: RequestOf<"node.fence">): void {
  if (Object.values(state?.fencing.devices ?? {}).some(({ plugs }) => canFence(plugs, node))) return;
  if (
    action !== "reboot" ||
    state?.nodes[node]?.state === "down" ||
    state?.fencing.watchdog?.without.includes(node)
  )
    throw problemError({ code: "watchdog.only-resets" });
}

export function requireMembers({ nodes }: Pick<Definition, "nodes">, state: State, except?: string): void {
  const missing = nodes
    .map(({ name }) => name)
    .filter(
      (name) =>
        name !== except && !(isMember(state?.nodes[name]) && state?.nodes[name]?.agent === "connected"),
    );
  if (missing.length > 0)
    throw problemError({ code: "watchdog.nodes-missing", params: { nodes: missing.join(", ") } });
}

function requireQuorumWithout(state: State, node: string): void {
  const others = Object.values(state?.nodes ?? {}).filter(
    (each) => each.name !== node && each.state !== "down",
  );
  const isGone = ["down", "fencing"].includes(state?.nodes[node]?.state ?? "");
  if (state && (isGone || others.length === 0 || state.quorum?.quorate === false)) return;
  const { votes = 0, needed = null } = state?.quorum ?? {};
  // The votes are one node's view, and the witness may have lost only the other nodes.
  const left = state?.witness && state.witness.state !== "up" ? others.filter(isMember).length : votes - 1;
  // With `two_node`, one vote is a quorum, but SBD resets a node that is alone.
  if (needed === null || left < Math.max(needed, 2))
    throw problemError({ code: "watchdog.needs-vote", params: { node } });
}

/** A clean stop disarms the watchdog, and leaves resources in maintenance running. */
function requireManaged(state: State, node: string): void {
  const isUnmanaged = Object.values(state?.resources ?? {}).some(
    (resource) => resource.nodes.includes(node) && (resource.maintenance || resource.state === "unmanaged"),
  );
  if (
    isUnmanaged ||
    (isMember(state?.nodes[node]) && state?.maintenance) ||
    state?.nodes[node]?.state === "maintenance"
  )
    throw problemError({ code: "watchdog.in-maintenance", params: { node } });
}

/** A node that left during maintenance may still run its services, and no reset is coming. */
function requireNoneAstray({ nodes }: Definition, state: State): void {
  const astray = nodes.find(({ name }) => {
    const node = state?.nodes[name];
    if (!state || node?.state !== "down") return !isMember(node);
    const leftBefore = node.since !== null && node.since < (state.maintenanceSince ?? 0);
    const isFenced = state.fencing.history.some(
      ({ target, status, action, at }) =>
        target === name &&
        status === "success" &&
        action !== "on" &&
        (at ?? 0) >= (node.since ?? 0) - FENCED_BEFORE_DOWN_MS,
    );
    return !leftBefore && !(isFenced && node.agent === "silent");
  });
  if (astray) throw problemError({ code: "watchdog.node-astray", params: { node: astray.name } });
}

/** Only SBD that other tools set up may get a timeout by hand. Pacemaker exits on a node where it does not fit. */
function requireSbdForTimeout(before: Definition, after: Definition, { hostOf }: Reports): void {
  const valuesIn = (each: Definition) =>
    fencingSayings(each, watchdogOptionNames)
      .map(({ value }) => value)
      .filter((value) => /\d/.test(value));
  for (const value of valuesIn(after).filter(
    (each) => secondsOf(each) !== 0 && !valuesIn(before).includes(each),
  ))
    for (const { name: node, serverId } of after.nodes) {
      const sbd = hostOf(serverId)?.sbd;
      const fits =
        sbd?.watchdogSeconds !== null && (secondsOf(value) ?? -1) >= 2 * (sbd?.watchdogSeconds ?? 0);
      if (!sbd?.active || sbd.ours || !fits)
        throw problemError({ code: "watchdog.typed-timeout", params: { node, value } });
    }
}
