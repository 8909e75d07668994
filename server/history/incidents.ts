import { groupBy } from "@/protocol/group-by";
import type { Incident } from "@/protocol/history";
import { withoutCheckTimes } from "@/server/history/client-times";
import { firstReports, type NumberedEvent } from "@/server/history/first-reports";
import {
  type AffectedGroup,
  eventWindows,
  type OpenIncident,
  SIGN_MS,
  summaryOf,
} from "@/server/history/incident-summary";
import { type Cloning, type ServiceEvent, serviceEvents } from "@/server/history/service-events";

export interface IncidentCluster {
  groups: {
    name: string;
    resources: string[];
    /** Networks without which the group leaves a node. */
    leavesWithout?: readonly string[];
    cloning?: Cloning;
    /** The main group of its application, if that is another group. */
    partOf?: string;
    /** Members that serve no clients. */
    checks?: readonly string[];
    /** The replicated data whose writes wait until a lost standby is fenced. */
    waitsFor?: readonly string[];
  }[];
  /** With two nodes, a replica runs on each unless an event says otherwise. Its start may be older than the events. */
  isPair?: boolean;
  /** The network to which an adapter or path event belongs; null: no network of the cluster. */
  networkOf?: (event: NumberedEvent) => string | null;
}
/** A resource whose owner no event tells, started so soon after a loss, ran on the lost node. */
const TAKEN_OVER_MS = 60_000;
/** Nothing heard of it for so long: what follows is another incident. */
const OVER_MS = 10 * 60_000;
/** Each event searches the open incidents and the lost networks. Only a flood of events has more; the oldest are then closed. */
const MOST_OPEN = 200;

/**
 * The incidents that events tell of, newest first: one for each loss of a node that mattered (it was fenced, or held
 * a group) and one for each failure of a resource that the cluster answered. What an administrator asked for is none.
 * Does not depend on the order in which events arrived, nor on how many nodes reported the same.
 */
export function incidentsOf(events: NumberedEvent[], cluster: IncidentCluster): Incident[] {
  const sorted = asClientsSee(events, cluster);
  const teller = new IncidentTeller(cluster, sorted);
  for (const event of sorted) teller.take(event);
  const between = eventWindows(sorted);
  const mainGroups = new Map(
    cluster.groups.flatMap(({ name, cloning, partOf }) => (cloning && partOf ? [[name, partOf]] : [])),
  );
  return teller.all
    .filter(mattered)
    .reverse()
    .map((incident) => summaryOf(incident, between, mainGroups))
    .sort((a, b) => b.begin - a.begin || b.id - a.id);
}

/** The events in time, each once, with a clone as one resource. */
export const asClientsSee = (events: NumberedEvent[], { groups }: IncidentCluster): ServiceEvent[] =>
  serviceEvents(
    withoutCheckTimes(firstReports(events), groups),
    new Map(
      groups.flatMap(({ resources, cloning }) => (cloning ? resources.map((name) => [name, cloning]) : [])),
    ),
  );

class IncidentTeller {
  readonly all: OpenIncident[] = [];
  /** Resource → node it was last started on; null: stopped. Missing: no event told yet. */
  readonly #owners = new Map<string, string | null>();
  /** Node → when it last started something. */
  readonly #lastStart = new Map<string, number>();
  /** Node → when its agent saw the cluster service stop. The server itself was still running. */
  readonly #serviceStops = new Map<string, number>();
  /** The last start of each deleted resource. Until then it is a member, so that past outages keep their length. */
  readonly #deleted = new Map<string, ServiceEvent>();
  readonly #groups: IncidentCluster["groups"];
  readonly #groupOf: Map<string, IncidentCluster["groups"][number]>;
  /** By the main group of their application. */
  readonly #clonedParts: Map<string | undefined, IncidentCluster["groups"]>;
  #lostNetworks: { event: NumberedEvent; network: string }[] = [];
  #open: OpenIncident[] = [];

  constructor(
    private readonly cluster: IncidentCluster,
    sorted: readonly ServiceEvent[],
  ) {
    const present = new Set(cluster.groups.flatMap(({ resources }) => resources));
    for (const event of sorted)
      if (event.kind === "resource-started" && event.resource && !present.has(event.resource))
        this.#deleted.set(event.resource, event);
    const deleted = groupBy([...this.#deleted], ([, { params }]) => params.memberOf);
    this.#groups = cluster.groups.map((group) => ({
      ...group,
      resources: [...group.resources, ...(deleted.get(group.name) ?? []).map(([name]) => name)],
    }));
    this.#groupOf = new Map(this.#groups.flatMap((group) => group.resources.map((name) => [name, group])));
    this.#clonedParts = groupBy(
      cluster.groups.filter(({ cloning }) => cloning),
      ({ partOf }) => partOf,
    );
  }

  take(event: ServiceEvent): void {
    this.#open = this.#open.filter(({ last }) => event.at - last <= OVER_MS).slice(-MOST_OPEN);
    const { kind, node, resource } = event;
    if (kind === "carrier-lost" || kind === "path-lost") this.#networkLost(event);
    else if (kind === "engine-stopped" && node) this.#serviceStops.set(node, event.at);
    else if (kind === "node-up" && node) this.#rejoined(event, node);
    else if ((kind === "node-lost" || kind === "fenced" || kind === "fencing-failed") && node)
      this.#nodeFailed(event, node);
    else if (kind === "resource-failed" && resource && node) this.#resourceFailed(event, resource, node);
    else if (kind === "resource-stopped" && resource) this.#stopped(event, resource);
    else if (kind === "resource-started" && resource && node) this.#started(event, resource, node);
    if (resource && this.#deleted.get(resource) === event) this.#groupOf.delete(resource);
  }

  #begin(kind: Incident["kind"], subject: string, event: NumberedEvent): OpenIncident {
    const incident: OpenIncident = {
      kind,
      subject,
      node: event.node,
      id: event.id,
      groups: new Map(),
      waiting: new Map(),
      last: event.at,
      sign: event,
      network: null,
      declaredAt: null,
      fencedAt: null,
      fencingFailed: false,
      rejoinedAt: null,
      stopFailed: false,
      keptServing: false,
    };
    this.#open.push(incident);
    this.all.push(incident);
    return incident;
  }

  #affect(incident: OpenIncident, name: string, from: string | null, members: string[]): AffectedGroup {
    const group: AffectedGroup = incident.groups.get(name) ?? {
      name,
      from,
      to: null,
      members: new Set(),
      awaited: new Set(),
      stoppedAt: null,
      startedAt: null,
      servingAt: null,
      follows: false,
      firstTried: null,
    };
    incident.groups.set(name, group);
    if (group.servingAt !== null) return group;
    for (const member of members) {
      group.members.add(member);
      group.awaited.add(member);
    }
    return group;
  }

  /** What starts something is there, whoever told of its loss: a node that was cut off itself may have, and never heard that it is not so. */
  #isThere({ kind, node, declaredAt, fencedAt }: OpenIncident): boolean {
    const lost = declaredAt ?? fencedAt;
    if (kind !== "node" || node === null || lost === null) return false;
    return (this.#lastStart.get(node) ?? 0) > lost;
  }

  /** The incident in which a node is away, or in which it is being fenced for a resource that failed on it. */
  #ofNode(node: string): OpenIncident | undefined {
    return this.#open.find(
      (each) =>
        each.node === node &&
        each.rejoinedAt === null &&
        (each.kind === "node" || !mattered(each) || unsettled(each)),
    );
  }

  /**
   * What failed on a node right before it was lost was the first sign of that: a host whose networks go says so of its
   * addresses while it still can. Not where the cluster had begun to act on it, nor where a stop failed: such a node
   * is lost because it is fenced. (A slow fencing by on-fail=fence cannot be told from it.)
   */
  #signOfLoss(node: string, at: number): OpenIncident | undefined {
    const [sign, ...others] = this.#open.filter(
      (each) =>
        each.kind === "resource" &&
        each.node === node &&
        !each.stopFailed &&
        !mattered(each) &&
        each.network === null &&
        at - each.sign.at <= SIGN_MS,
    );
    if (!sign) return undefined;
    sign.kind = "node";
    sign.subject = node;
    for (const other of others) {
      for (const [name, group] of other.groups) sign.groups.set(name, group);
      this.#open.splice(this.#open.indexOf(other), 1);
      this.all.splice(this.all.indexOf(other), 1);
    }
    return sign;
  }

  #ofGroup(name: string): { incident: OpenIncident; group: AffectedGroup } | null {
    for (const incident of this.#open) {
      const group = incident.groups.get(name);
      if (group?.servingAt === null) return { incident, group };
    }
    return null;
  }

  #networkLost(event: NumberedEvent): void {
    const network = this.cluster.networkOf?.(event) ?? null;
    this.#lostNetworks = this.#lostNetworks
      .filter((lost) => event.at - lost.event.at <= SIGN_MS)
      .slice(-MOST_OPEN);
    if (network !== null) this.#lostNetworks.push({ event, network });
  }

  #nodeFailed(event: ServiceEvent, node: string): void {
    const sign = event.kind === "node-lost" ? this.#signOfLoss(node, event.at) : undefined;
    const incident = sign ?? this.#ofNode(node) ?? this.#begin("node", node, event);
    for (const { name, resources, cloning, waitsFor } of this.#groups) {
      const owner = this.#owners.get(resources[0] ?? "");
      if (owner !== null && waitsFor?.some((data) => event.replicas?.get(data) ?? this.cluster.isPair))
        incident.waiting.set(name, owner ?? null);
      const held = resources
        .filter((resource) => this.#groupOf.has(resource))
        .filter((resource) =>
          cloning ? event.lastServed?.includes(resource) : this.#owners.get(resource) === node,
        );
      if (held.length > 0) this.#affect(incident, name, node, held);
    }
    if (event.kind === "node-lost") incident.declaredAt ??= event.at;
    else if (event.kind === "fenced") incident.fencedAt ??= event.at;
    else incident.fencingFailed = true;
    incident.last = event.at;
  }

  #rejoined(event: NumberedEvent, node: string): void {
    const incident = this.#open.find(
      (each) => each.node === node && each.rejoinedAt === null && (each.declaredAt ?? each.fencedAt) !== null,
    );
    if (!incident) return;
    incident.rejoinedAt = incident.last = event.at;
    const stop = this.#serviceStops.get(node) ?? Number.NEGATIVE_INFINITY;
    if (incident.fencedAt !== null || Math.abs(stop - (incident.declaredAt ?? 0)) > SIGN_MS) return;
    // Only the cluster service restarted, as in maintenance. Groups without a stop or start were not interrupted.
    for (const [name, { stoppedAt, startedAt }] of incident.groups)
      if (stoppedAt === null && startedAt === null) incident.groups.delete(name);
  }

  #resourceFailed(event: ServiceEvent, resource: string, node: string): void {
    const group = this.#groupOf.get(resource);
    if (!group) return;
    const ofNode = this.#ofNode(node);
    const known = this.#ofGroup(group.name)?.incident ?? (ofNode && !this.#isThere(ofNode) ? ofNode : null);
    const repeated = event.isSpare ? this.#ofInstance(event) : undefined;
    const incident = known ?? repeated ?? this.#begin("resource", resource, event);
    incident.last = event.at;
    if (event.params.task === "stop") incident.stopFailed = true;
    if (known) return;
    if (event.isSpare) incident.keptServing = true;
    else this.#affect(incident, group.name, node, [resource]);
  }

  /** A failed monitor and the failed start after it are one incident. */
  #ofInstance = ({ at, node, resource }: NumberedEvent): OpenIncident | undefined =>
    this.#open.find(
      (each) =>
        each.keptServing && each.node === node && each.subject === resource && at - each.last <= SIGN_MS,
    );

  #stopped(event: NumberedEvent, resource: string): void {
    this.#owners.set(resource, null);
    const affected =
      this.#ofGroup(this.#groupOf.get(resource)?.name ?? "") ??
      this.#followsPart(event, resource) ??
      this.#leavesNode(event, resource);
    if (!affected) return;
    const { incident, group } = affected;
    group.members.add(resource);
    group.awaited.add(resource);
    if (group.startedAt === null) group.stoppedAt = event.at;
    incident.last = event.at;
  }

  /** The cluster stops an application's main group in order, because a part of it has failed: the address of a database. */
  #followsPart({ node }: NumberedEvent, resource: string) {
    const main = this.#groupOf.get(resource)?.name ?? "";
    const incident = this.#clonedParts
      .get(main)
      ?.map(({ name }) => this.#ofGroup(name)?.incident)
      .find((each) => each && !each.groups.has(main));
    if (!incident) return null;
    const group = this.#affect(incident, main, node, [resource]);
    group.follows = true;
    return { incident, group };
  }

  /** The cluster stops the group in order, because its node lost a network that the group needs. */
  #leavesNode({ at, node }: NumberedEvent, resource: string) {
    const group = this.#groupOf.get(resource);
    const lost = this.#lostNetworks.find(
      ({ event, network }) =>
        event.node === node && at - event.at <= SIGN_MS && group?.leavesWithout?.includes(network),
    );
    if (!group || !lost) return null;
    const incident = this.#begin("resource", resource, lost.event);
    incident.network = lost.network;
    return { incident, group: this.#affect(incident, group.name, node, [resource]) };
  }

  #started(event: NumberedEvent, resource: string, node: string): void {
    const group = this.#groupOf.get(resource);
    const affected = group && (this.#ofGroup(group.name) ?? this.#takenOver(event, resource, group.name));
    this.#owners.set(resource, node);
    this.#lastStart.set(node, event.at);
    if (!affected) return;
    affected.group.awaited.delete(resource);
    affected.group.startedAt ??= event.at;
    affected.group.firstTried ??= node;
    affected.group.to = node;
    if (affected.group.awaited.size === 0) affected.group.servingAt = event.at;
    affected.incident.last = event.at;
  }

  /** The first start that is known of a resource, right after another node was lost. */
  #takenOver(event: NumberedEvent, resource: string, name: string) {
    if (this.#owners.has(resource)) return null;
    const incident = this.#open.find(
      (each) =>
        each.kind === "node" &&
        each.node !== event.node &&
        each.rejoinedAt === null &&
        event.at - (each.fencedAt ?? each.declaredAt ?? 0) <= TAKEN_OVER_MS,
    );
    if (!incident) return null;
    const unheard =
      this.#groupOf.get(resource)?.resources.filter((member) => !this.#owners.has(member)) ?? [];
    return { incident, group: this.#affect(incident, name, incident.node, unheard) };
  }
}

const unsettled = ({ groups }: OpenIncident) =>
  [...groups.values()].some(({ servingAt }) => servingAt === null);

function mattered({ kind, fencedAt, fencingFailed, keptServing, groups }: OpenIncident): boolean {
  if (fencedAt !== null || fencingFailed || keptServing) return true;
  if (kind === "node") return groups.size > 0;
  return [...groups.values()].some(({ stoppedAt, startedAt }) => stoppedAt !== null || startedAt !== null);
}
