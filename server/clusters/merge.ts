import { startupState } from "@/compiler/editing/fencing-state";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { ShownFenceTest } from "@/protocol/fencing";
import { groupBy } from "@/protocol/group-by";
import type { Incident } from "@/protocol/history";
import { addressOfResource } from "@/protocol/resource-claims";
import { applicationStates } from "@/server/applications/application-state";
import { promotableCopies } from "@/server/applications/promotable-copies";
import { concludeAttention } from "@/server/attention/conclude-attention";
import type { Situation } from "@/server/attention/situation";
import { clusterStateName } from "@/server/clusters/cluster-state-name";
import { decidedIn } from "@/server/clusters/decided";
import { collectEvidence, type NodeReport } from "@/server/clusters/evidence";
import { fencingHistory } from "@/server/clusters/fencing-history";
import { beforeFirstStart } from "@/server/clusters/first-start";
import { heartbeatCarriers } from "@/server/clusters/heartbeat-carriers";
import {
  heldGroups,
  interfaceState,
  isBrokenNetwork,
  linkMatrix,
  networkState,
  pathState,
} from "@/server/clusters/network-state";
import { nodeState } from "@/server/clusters/node-state";
import { failCountsOf, groupState, resourceState, watchesOf } from "@/server/clusters/resource-state";
import { shownGroups } from "@/server/clusters/shown-groups";
import { concludeParts, type FeatureConclusions } from "@/server/clusters/state-parts";
import { countOf, stoppedByLimit } from "@/server/clusters/stopped-by-limit";
import { timingState } from "@/server/clusters/timing-state";
import { watchdogState } from "@/server/clusters/watchdog-state";
import { witnessPart } from "@/server/clusters/witness-state";
import { concludeVerdicts } from "@/server/verdict/conclude-verdicts";
import { survivable } from "@/server/verdict/survivable";

export type LastFailover = NonNullable<ClusterState["groups"][string]["lastFailover"]>;
export interface MergeInput {
  id: string;
  definition: Definition;
  revision: number;
  /** What is dangerous waits for a second person's approval. */
  approval: boolean;
  emergencies?: ClusterState["emergencies"];
  creation: { operationId: string } | null;
  /** By server id. */
  reports: Record<string, NodeReport>;
  /** The state last merged, for `since`. */
  previous: ClusterState | null;
  now: number;
  lastFailovers: Record<string, LastFailover>;
  /** The newest first. */
  incidents?: readonly Incident[];
  /** By fence device. */
  fenceTests: Record<string, ShownFenceTest>;
  drift: ClusterState["drift"];
  /** Duplicate addresses: a resource's IP address → MAC address of the other machine that uses it. */
  takenAddresses?: Record<string, string>;
  /** An operation of ours is under way. */
  changing: boolean;
  features: FeatureConclusions;
}

type Stated = { state: string };

/** Seen to begin now, or earlier; null where nobody knows. */
const maintenanceSince = (previous: ClusterState | null, now: number) =>
  previous?.maintenance === false ? now : (previous?.maintenanceSince ?? null);

/**
 * One cluster's state from its definition and what its agents said. Pure. A wrong "online" is the worst it could
 * answer, so every good state needs a live agent's word: a quorate side's, or the owner's own.
 */
export function mergeCluster(input: MergeInput): ClusterState {
  const { definition, previous, now } = input;
  const decided = decidedIn(definition);
  const evidence = collectEvidence(definition, input.reports, now, input.changing);
  const { chosen } = evidence;
  const stateSince = (state: Stated, before: (Stated & { since: number | null }) | null | undefined) =>
    before && before.state === state.state ? before.since : previous ? now : null;
  /** A quick move may lie between two reports. */
  const placedSince = (
    is: Stated & { nodes: string[] },
    was: (typeof is & { since: number | null }) | undefined,
  ) =>
    is.state === "online" && is.nodes.length > 0 && was && !is.nodes.some((node) => was.nodes.includes(node))
      ? now
      : stateSince(is, was);
  const record = <T, R>(
    items: readonly T[],
    key: (item: T) => string,
    make: (item: T) => R,
  ): Record<string, R> => Object.fromEntries(items.map((item) => [key(item), make(item)]));
  const byName = (item: { name: string }) => item.name;

  const judgedNodes = record(
    evidence.nodes,
    (node) => node.definition.name,
    (node) => nodeState(node, evidence, definition, input.creation !== null),
  );
  const nodes = record(
    evidence.nodes,
    (node) => node.definition.name,
    ({ definition: node, live, host, view, refusal }) => {
      const judged = judgedNodes[node.name] ?? { state: "unknown" as const, reason: null };
      const health = chosen?.pacemaker.nodes.find(({ name }) => name === node.name)?.health;
      return {
        name: node.name,
        nodeId: node.nodeId,
        serverId: node.serverId,
        description: node.description,
        ...judged,
        since: stateSince(judged, previous?.nodes[node.name]),
        dc: chosen?.pacemaker.dc === node.name,
        agent: live ? ("connected" as const) : refusal ? ("not-understood" as const) : ("silent" as const),
        scheduling: (live && view?.fitness?.scheduling) || null,
        ...(host && { engine: { corosync: host.packages.corosync, pacemaker: host.packages.pacemaker } }),
        ...(health ? { health } : {}),
      };
    },
  );

  const interfaces: ClusterState["interfaces"] = {};
  const carriers = heartbeatCarriers(definition, evidence);
  const networks = record(definition.networks, byName, (network) => {
    const judged = network.interfaces.map((entry) => {
      const one = interfaceState(entry, network, definition, evidence, judgedNodes);
      const key = `${entry.node}/${network.name}`;
      const held = heldGroups(entry.node, network, evidence);
      interfaces[key] = {
        ...entry,
        network: network.name,
        state: one.state,
        reason: one.reason,
        since: stateSince(one, previous?.interfaces[key]),
        ...(held.length > 0 && { heldGroups: held }),
        path: pathState(entry.node, network, definition, evidence),
      };
      return one;
    });
    const own = networkState(network, judged);
    const { name, description, role, enabled, priority, subnet } = network;
    const before = previous?.networks[name];
    return {
      name,
      description,
      role,
      enabled,
      priority,
      subnet,
      ...own,
      // One fault passes through several states, as more is learned about it.
      since:
        before && isBrokenNetwork(before) && isBrokenNetwork(own) ? before.since : stateSince(own, before),
      carriesHeartbeat: carriers.has(name),
      links: linkMatrix(network, definition, evidence, judgedNodes),
    };
  });

  const { states, degraded, dataGaps, dataSets, impaired } = concludeParts(
    { witness: witnessPart, ...input.features.states },
    definition,
    evidence,
    { now, previous },
  );
  const promotable = promotableCopies(definition, evidence);
  const resources: ClusterState["resources"] = {};
  const shown = shownGroups(definition, chosen?.pacemaker.resources ?? [], input.drift !== null);
  const limits = groupBy(chosen?.pacemaker.failoverCounts ?? [], ({ group }) => group);
  const groups = record(shown, byName, (group) => {
    const members = group.resources.map((resource) => {
      const judged = resourceState(resource.name, evidence, {
        online: group.online && resource.online,
        dependsOn: resource.dependsOn,
        everywhere: group.kind === "clone" || group.kind === "promotable",
        startsBeforeFencing: decided.startBeforeFencing.has(resource.name),
      });
      const { name, description, type, parameters, maintenance } = resource;
      resources[name] = {
        name,
        description,
        type,
        parameters,
        maintenance,
        group: group.name,
        ...(resource.readOnly && { readOnly: true }),
        failCounts: failCountsOf(resource.name, evidence),
        watches: watchesOf(resource.name, evidence),
        ...judged,
        since: placedSince(judged, previous?.resources[name]),
      };
      return { ...judged, name };
    });
    const limit = limits.get(group.name)?.[0];
    const reported = beforeFirstStart(stoppedByLimit(groupState(group, members), limit), group.name, input);
    const fault = reported.state === "online" && impaired.find((each) => each.group === group.name);
    const judged = fault ? { ...reported, state: fault.state, reason: fault.reason } : reported;
    return {
      name: group.name,
      kind: group.kind,
      ...(group.readOnly && { readOnly: true }),
      description: group.description,
      ...judged,
      since: placedSince(judged, previous?.groups[group.name]),
      preferredOwners: group.preferredOwners,
      maintenance: group.maintenance,
      resources: group.resources.map(byName),
      addresses: group.resources.flatMap((resource) => addressOfResource(resource) ?? []),
      ...(limit ? { failovers: countOf(limit) } : {}),
      lastFailover: input.lastFailovers[group.name] ?? null,
    };
  });

  const devices = record(decided.fenceDevices, byName, ({ name, fenceType: type, plugs, delay }) => {
    // Pacemaker starts a lost node's fence device elsewhere at once.
    const { state, reason, owner } = resourceState(name, evidence, {
      online: true,
      dependsOn: [],
      startsBeforeFencing: true,
    });
    const since = stateSince({ state }, previous?.fencing.devices[name]);
    return {
      name,
      type,
      state,
      reason,
      owner,
      since,
      plugs,
      delay,
      test: input.fenceTests[name] ?? null,
    };
  });
  const membership = chosen?.membership ?? null;
  const watchdog = watchdogState(definition, evidence);
  const parts = { nodes, networks, groups, resources, devices, watchdog, ...states, degraded };
  const judged = clusterStateName(definition, evidence, input.creation !== null, parts, {
    now,
    before: previous?.state ?? null,
  });
  const cluster: Situation["cluster"] = {
    id: input.id,
    name: definition.name,
    description: definition.description,
    revision: input.revision,
    ...judged,
    since: stateSince(judged, previous),
    creation: input.creation,
    seenBy: chosen?.node ?? null,
    heardAt: chosen?.heardAt ?? null,
    epoch: chosen?.pacemaker.epoch?.split(".").slice(0, 2).join(".") ?? null,
    drift: input.drift,
    maintenance: chosen?.pacemaker.maintenance ?? null,
    maintenanceSince: chosen?.pacemaker.maintenance ? maintenanceSince(previous, now) : null,
    approval: input.approval,
    emergencies: input.emergencies ?? [],
    tellsEvents: decided.tellsEvents,
    quorum: membership
      ? {
          quorate: membership.quorate,
          votes: membership.totalVotes,
          expected: membership.expectedVotes,
          needed: membership.neededVotes ?? null,
        }
      : null,
    ...states,
    dc: chosen?.pacemaker.dc ?? null,
    fencing: {
      enabled: chosen ? chosen.pacemaker.fencingEnabled && startupState(definition) === "on" : null,
      devices,
      history: fencingHistory(evidence),
      ...(watchdog && { watchdog }),
    },
    dataGaps: [...dataGaps, ...promotable.dataGaps],
    timing: timingState(evidence),
    address: decided.address,
    nodes,
    networks,
    interfaces,
    applications: applicationStates(definition, [...dataSets, ...promotable.dataSets], nodes),
    groups,
    resources,
    failures: chosen?.pacemaker.failures ?? [],
  };
  const hosts = record(
    evidence.nodes,
    (node) => node.definition.name,
    ({ host }) => host,
  );
  const situation = {
    definition,
    cluster,
    previous,
    changing: input.changing,
    hosts,
    now,
    incidents: input.incidents ?? [],
    takenAddresses: input.takenAddresses ?? {},
  };
  const { attention, rows } = concludeAttention(situation, input.features.troubles);
  const verdicts = concludeVerdicts(situation, rows);
  return { ...cluster, attention, verdicts, survives: survivable(situation, verdicts) };
}
