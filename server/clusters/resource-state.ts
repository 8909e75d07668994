import type { GroupObject } from "@/compiler/editing/cluster-objects";
import type { ClusterState } from "@/protocol/console-state";
import { groupBy } from "@/protocol/group-by";
import { phrase } from "@/protocol/phrase";
import type { Evidence } from "@/server/clusters/evidence";
import type { Judged } from "@/server/clusters/node-state";
import { nobodyTells } from "@/server/clusters/reasons";
import { indexOf } from "@/server/clusters/view-index";

type ResourceStateName = ClusterState["resources"][string]["state"];
type GroupStateName = ClusterState["groups"][string]["state"];

/** Where a resource is, besides its state. */
export interface Whereabouts {
  /** The one node that has it (of a promotable one: the promoted); null when none or several have it. */
  owner: string | null;
  /** All nodes it is active on. */
  nodes: string[];
  promotedOn: string[];
}
export type JudgedResource = Judged<ResourceStateName> & Whereabouts;

type Chosen = NonNullable<Evidence["chosen"]>;
type Seen = Chosen["pacemaker"]["resources"][number];
interface Wanted {
  online: boolean;
  dependsOn: readonly string[];
  /** Runs on every node that is up, not on one. */
  everywhere?: boolean;
  startsBeforeFencing?: boolean;
}

const nowhere: Whereabouts = { owner: null, nodes: [], promotedOn: [] };

/**
 * A resource's (or fence device's) state as the chosen view has it. "online" needs an owner that is vouched for; of
 * a clone's instances the worst counts.
 */
export function resourceState(name: string, evidence: Evidence, wanted: Wanted): JudgedResource {
  const { chosen } = evidence;
  if (!chosen) return { state: "unknown", reason: nobodyTells(evidence), ...nowhere };
  const { quorate } = chosen.pacemaker;
  const index = indexOf(evidence);
  const reported = index.instancesOf(name);
  const left = wanted.startsBeforeFencing && quorate ? unfencedNodeOf(reported, evidence) : undefined;
  const instances = left
    ? reported.map((seen) => ({ ...seen, nodes: seen.nodes.filter((node) => node !== left) }))
    : reported;
  if (instances.length === 0) {
    return quorate
      ? { state: "offline", reason: phrase("reason.not-configured"), ...nowhere }
      : { state: "unknown", reason: phrase("reason.no-quorum"), ...nowhere };
  }
  const active = instances.filter((seen) => seen.active);
  const activeOn = new Set(active.flatMap((seen) => seen.nodes));
  const nodes = [...activeOn];
  const promotedOn = active.filter(({ role }) => role === "promoted").flatMap((seen) => seen.nodes);
  const owner = promotedOn[0] ?? (nodes.length === 1 ? (nodes[0] ?? null) : null);
  // An instance that is nowhere says something only when no other runs: a clone may have more than there are nodes.
  const troubles = troublesOf(name, evidence);
  const judged = (active.length > 0 ? active : instances.slice(0, 1)).map((seen) =>
    instanceState(seen, troubles, evidence, chosen, wanted),
  );
  const worst = judged.reduce((a, b) => (severity.indexOf(b.state) < severity.indexOf(a.state) ? b : a));
  if (left && worst.state === "online")
    return { ...worst, reason: phrase(MAYBE_TWICE, { node: left }), owner, nodes, promotedOn };
  const lacksPromoted =
    promotedOn.length === 0 &&
    active.some(({ role, targetRole }) => role === "unpromoted" && targetRole !== role);
  if (worst.state === "online" && lacksPromoted)
    return { ...worst, reason: phrase(NOT_PROMOTED), owner, nodes, promotedOn };
  const { up } = index;
  const expected = Math.min(instances.length, up.length);
  if (wanted.everywhere && worst.state === "online" && nodes.length < expected) {
    const without = up.find((node) => !activeOn.has(node.name))?.name ?? "";
    return { ...worst, reason: phrase(NOT_EVERYWHERE, { node: without }), owner, nodes, promotedOn };
  }
  return { ...worst, owner, nodes, promotedOn };
}

/** The lost node on which Pacemaker still lists a resource that it has started elsewhere. */
const unfencedNodeOf = ([only, other]: readonly Seen[], evidence: Evidence): string | undefined =>
  !other && only?.nodes.length === 2
    ? only.nodes.find((node) => indexOf(evidence).nodes.get(node)?.[0]?.unclean)
    : undefined;

const MAYBE_TWICE = "reason.maybe-twice";
const NOT_EVERYWHERE = "reason.not-everywhere";
const NOT_PROMOTED = "reason.not-promoted";
const TO_BE_STOPPED = "reason.to-be-stopped";
/** A resource that is only monitored: its failure stops neither it nor its group. */
const IGNORED = "reason.failure-ignored";

/** Worst first. */
const severity: ResourceStateName[] = [
  "unknown",
  "blocked",
  "failed",
  "offline-pending",
  "online-pending",
  "offline",
  "unmanaged",
  "online",
];

/** Its failures by node, those of a clone's instances together. */
export function failCountsOf(
  name: string,
  evidence: Evidence,
): ClusterState["resources"][string]["failCounts"] {
  const index = indexOf(evidence);
  const newestFirst = [...index.failuresOf(name)].sort((a, b) => (b.at ?? 0) - (a.at ?? 0));
  const byNode = groupBy(newestFirst, ({ node }) => node);
  return index.failCountsOf(name).map(({ node, count, at }) => {
    const newest = byNode.get(node)?.[0];
    const last = newest && { operation: newest.operation, text: newest.reason || newest.exitText };
    return { node, count, at, last: last ?? null };
  });
}

/** What the live agents have of its process, each on its own node. */
export const watchesOf = (name: string, evidence: Evidence): ClusterState["resources"][string]["watches"] =>
  indexOf(evidence)
    .watchesOf(name)
    .map(({ resource: _, ...watch }) => watch);

/** What counts against all instances of a resource. */
function troublesOf(name: string, evidence: Evidence) {
  const failures = indexOf(evidence).failuresOf(name);
  const ended = watchesOf(name, evidence).filter(({ reason }) => reason === "ended");
  return {
    name,
    failure: failures[0],
    doesNotStop: failures.some(({ operation }) => operation === "stop"),
    endedOn: new Set(ended.map(({ node }) => node)),
  };
}

function instanceState(
  seen: Seen,
  { name, failure, doesNotStop, endedOn }: ReturnType<typeof troublesOf>,
  evidence: Evidence,
  chosen: Chosen,
  wanted: Wanted,
): Judged<ResourceStateName> {
  const { quorate } = chosen.pacemaker;
  const { nodes, instancesOf } = indexOf(evidence);
  const owner = seen.active ? (seen.nodes[0] ?? null) : null;
  const ownerSeen = owner === null ? undefined : nodes.get(owner)?.[0];
  const ownerLive = evidence.nodes.some((node) => node.definition.name === owner && node.live);
  if (owner && (!ownerSeen?.online || ownerSeen.unclean || !(quorate || ownerLive))) {
    return { state: "unknown", reason: phrase("reason.owner-not-vouched", { node: owner }) };
  }
  const failed = failure
    ? phrase("reason.failed-on", { node: failure.node, text: failure.reason || failure.exitText })
    : phrase("reason.failed");
  const ignored = phrase(IGNORED, {
    text: failure ? failure.reason || failure.exitText : "",
  });
  // While it migrates it is on both by rights. Pacemaker itself goes on calling it started.
  if (seen.nodes.length > 1 && seen.role !== "migrating" && !/migrat/i.test(seen.pending ?? "")) {
    const several = phrase("reason.on-several-nodes", { nodes: seen.nodes.join(", ") });
    return { state: seen.blocked ? "blocked" : "failed", reason: several };
  }
  if (seen.blocked) {
    return { state: "blocked", reason: phrase(doesNotStop ? "reason.blocked" : "reason.left-alone") };
  }
  if (seen.failed) return { state: "failed", reason: failed };
  // Pacemaker goes on calling it started: a resource that is watched only. It is not well all the same.
  if (seen.failureIgnored) return { state: "failed", reason: ignored };
  if (seen.role === "stopping" || seen.role === "demoting" || /stop/i.test(seen.pending ?? "")) {
    return { state: "offline-pending", reason: null };
  }
  if (
    ["starting", "promoting", "migrating"].includes(seen.role) ||
    /start|promot|migrat/i.test(seen.pending ?? "")
  ) {
    return { state: "online-pending", reason: null };
  }
  if (seen.role === "unknown") return { state: "unknown", reason: null };
  if (seen.active && owner) {
    // What is not looked at is not known to work, even where Pacemaker last saw it started.
    if (chosen.pacemaker.maintenance || ownerSeen?.maintenance)
      return { state: "unmanaged", reason: phrase("reason.in-maintenance") };
    if (!seen.managed) return { state: "unmanaged", reason: phrase("reason.unmanaged") };
    // Whether it failed or was stopped, Pacemaker will say in a moment.
    if (endedOn.has(owner))
      return { state: "offline-pending", reason: phrase("reason.process-ended", { node: owner }) };
    // Not yet offline-pending: it may wait long for other stops, and must not count as stuck.
    const reason = seen.targetRole === "stopped" ? phrase(TO_BE_STOPPED, { resource: name }) : null;
    return { state: "online", reason };
  }
  if (!quorate) return { state: "unknown", reason: phrase("reason.no-quorum") };
  if (!wanted.online || seen.targetRole === "stopped") {
    return { state: "offline", reason: phrase("reason.taken-offline") };
  }
  if (failure) return { state: "failed", reason: failed };
  const missing = wanted.dependsOn.find((other) => !instancesOf(other).some(({ active }) => active));
  if (missing) return { state: "offline", reason: phrase("reason.waits-for", { resource: missing }) };
  return { state: "offline", reason: phrase("reason.not-started") };
}

/** A group's state from its members': online only when every one of them is. */
export function groupState(
  group: Pick<GroupObject, "name" | "online" | "kind">,
  members: readonly (JudgedResource & { name: string })[],
): Judged<GroupStateName> & Whereabouts {
  const where: Whereabouts = {
    owner: members.find((member) => member.owner)?.owner ?? null,
    nodes: [...new Set(members.flatMap(({ nodes }) => nodes))],
    promotedOn: [...new Set(members.flatMap(({ promotedOn }) => promotedOn))],
  };
  const first = (...states: ResourceStateName[]) => members.find(({ state }) => states.includes(state));
  const because = (member: { name: string }) => phrase("reason.member", { resource: member.name });
  if (members.length === 0) {
    return { state: "offline", reason: phrase("reason.empty-group"), ...nowhere };
  }
  const unknown = first("unknown");
  if (unknown) return { state: "unknown", reason: unknown.reason ?? because(unknown), ...where };
  const pending = first("online-pending", "offline-pending");
  if (pending) return { state: "pending", reason: because(pending), ...where };
  const broken = first("failed", "blocked");
  const online = members.filter(({ state }) => state === "online" || state === "unmanaged");
  if (broken) {
    // A group is out of service when one member is broken. A clone still serves on other nodes.
    const cloned = group.kind === "clone" || group.kind === "promotable";
    const othersServe = cloned
      ? online.length > 0 || where.nodes.length > 1
      : online.length > 0 && broken.reason?.code === IGNORED;
    return { state: othersServe ? "partially-online" : "failed", reason: because(broken), ...where };
  }
  const ending = members.find(({ reason }) => reason?.code === TO_BE_STOPPED);
  if (ending) return { state: "pending", reason: ending.reason, ...where };
  const partial = members.find(
    ({ reason }) => reason?.code === NOT_EVERYWHERE || reason?.code === NOT_PROMOTED,
  );
  if (partial) return { state: "partially-online", reason: partial.reason, ...where };
  const unmanaged = first("unmanaged");
  const twice = members.find(({ reason }) => reason?.code === MAYBE_TWICE);
  if (online.length === members.length)
    return unmanaged
      ? { state: "unmanaged", reason: unmanaged.reason, ...where }
      : { state: "online", reason: twice?.reason ?? null, ...where };
  const missing = first("offline");
  if (online.length > 0)
    return { state: "partially-online", reason: missing ? because(missing) : null, ...where };
  return {
    state: "offline",
    reason: group.online ? (missing?.reason ?? null) : phrase("reason.taken-offline"),
    ...nowhere,
  };
}
