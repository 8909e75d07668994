import type { Place } from "@/components/place/place";
import {
  type Drill,
  type DrillFailure,
  type DrillKind,
  type DrillPlan,
  nodeToConfirm,
} from "@/features/drills/protocol";
import { applicationWith } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import { watchdogWaitMs } from "@/protocol/head-start";
import { portOfGroup } from "@/protocol/service-port";

/** A drill while it is filled in. Numbers that are none yet are NaN. */
export interface DrillDraft {
  kind: DrillKind;
  node: string;
  group: string;
  resource: string;
  network: string;
  seconds: number;
  promisedMs: number;
  probes: ProbeDraft[];
  /** The node's name, where it has to be typed. */
  typed: string;
}
export interface ProbeDraft {
  group: string;
  address: string;
  port: number;
  chosen: boolean;
}

/** What is promised at first: what a cluster with usual settings keeps. */
const promisesMs: Record<DrillKind, number> = {
  move: 2000,
  "service-killed": 15_000,
  "service-hung": 30_000,
  "cable-pulled": 5000,
  partition: 10_000,
  "node-crash": 10_000,
  "replication-cut": 20_000,
  "disk-failed": 20_000,
  "console-off": 100,
  "clock-changed": 100,
};
export const drillKinds = Object.keys(promisesMs) as DrillKind[];
const SECONDS = 15;
export const diskKinds: readonly DrillKind[] = ["replication-cut", "disk-failed"];

/** Without a fence device, the takeover from a lost node waits for its watchdog. */
function promiseOf(kind: DrillKind, cluster: ClusterState): number {
  const waitMs = Object.keys(cluster.fencing.devices).length === 0 ? watchdogWaitMs(cluster) : 0;
  if (waitMs === 0 || (kind !== "node-crash" && kind !== "partition")) return promisesMs[kind];
  const { tokenMs, consensusMs } = cluster.timing;
  return promisesMs[kind] + (tokenMs ?? 0) + (consensusMs ?? 0) + waitMs;
}

const nodesOf = (cluster: ClusterState) => Object.keys(cluster.nodes).sort();
/** A resource may have a process where it is no address. */
export const serviceNames = (cluster: ClusterState): string[] =>
  Object.values(cluster.resources)
    .filter(({ type }) => !/:IP(v6)?addr2?$/i.test(type))
    .map(({ name }) => name)
    .sort();

/** The resources that this kind of failure can be about. */
export const resourceNames = (cluster: ClusterState, kind: DrillKind): string[] =>
  diskKinds.includes(kind)
    ? [...new Set(cluster.replicatedDisks.map(({ name }) => name))]
    : serviceNames(cluster);

/** A drill about what was pointed at: a group, resource, network or node; else of a service. */
export function firstDraft(cluster: ClusterState, about: Place | null): DrillDraft {
  const named = about && "name" in about ? about.name : "";
  const groups = Object.values(cluster.groups);
  const group =
    groups.find(({ name, resources }) => name === named || resources.includes(named)) ??
    groups.find(({ addresses }) => addresses.length > 0);
  const owner = group?.owner ?? nodesOf(cluster)[0] ?? "";
  const services = serviceNames(cluster);
  const parts = applicationWith(cluster.applications, group?.name ?? "")?.groups ?? [];
  const kind: DrillKind =
    about?.kind === "node" ? "node-crash" : about?.kind === "network" ? "cable-pulled" : "service-killed";
  return {
    kind,
    group: group?.name ?? "",
    seconds: SECONDS,
    promisedMs: promiseOf(kind, cluster),
    typed: "",
    node: about?.kind === "node" ? named : owner,
    resource:
      services.find((name) => name === named) ??
      services.find((name) => group?.resources.includes(name)) ??
      services.find((name) => parts.includes(cluster.resources[name]?.group ?? "")) ??
      services[0] ??
      "",
    network: about?.kind === "network" ? named : (Object.keys(cluster.networks)[0] ?? ""),
    probes: groups.flatMap((each) =>
      each.addresses.map((address) => {
        const port = portOfGroup(cluster, each);
        return { group: each.name, address, port, chosen: each.state === "online" && !Number.isNaN(port) };
      }),
    ),
  };
}

/** The ports that were measured last take the place of those `first` proposed; what was entered meanwhile stays. */
export function withMeasuredPorts(
  draft: DrillDraft,
  first: DrillDraft,
  drills: readonly Pick<Drill, "plan">[],
): DrillDraft {
  const probes = draft.probes.map((probe, index) => {
    const last = drills
      .flatMap(({ plan }) => plan.probes)
      .find(({ group, address }) => group === probe.group && address === probe.address);
    const proposed = first.probes[index];
    const isUntouched = Object.is(proposed?.port, probe.port) && proposed?.chosen === probe.chosen;
    return last && isUntouched ? { ...probe, port: last.port, chosen: true } : probe;
  });
  return { ...draft, probes };
}

/** Another kind of failure comes with what is usually promised of it, and a move with a node to move to. */
export function withKind(draft: DrillDraft, kind: DrillKind, cluster: ClusterState): DrillDraft {
  const owner = cluster.groups[draft.group]?.owner;
  const other = nodesOf(cluster).find((name) => name !== owner) ?? draft.node;
  const node = kind === "move" && draft.node === owner ? other : draft.node;
  const resources = resourceNames(cluster, kind);
  const resource = resources.includes(draft.resource) ? draft.resource : (resources[0] ?? "");
  return { ...draft, kind, node, resource, promisedMs: promiseOf(kind, cluster), typed: "" };
}

function failureOf(draft: DrillDraft): DrillFailure {
  const { kind, node, group, resource, network, seconds } = draft;
  switch (kind) {
    case "move":
      return { kind, group, node };
    case "service-killed":
      return { kind, resource };
    case "service-hung":
      return { kind, resource, seconds };
    case "cable-pulled":
      return { kind, node, network, seconds };
    case "partition":
      return { kind, node, seconds };
    case "replication-cut":
    case "disk-failed":
      return { kind, resource, node, seconds };
    case "node-crash":
    case "clock-changed":
      return { kind, node };
    case "console-off":
      return { kind, seconds };
  }
}

/** The plan of a draft; null while something in it is missing. */
export function planOf(draft: DrillDraft): DrillPlan | null {
  const failure = failureOf(draft);
  const probes = draft.probes.filter(({ chosen }) => chosen);
  const numbers = [
    draft.promisedMs,
    ...probes.map(({ port }) => port),
    "seconds" in failure ? failure.seconds : 5,
  ];
  const names = Object.values(failure);
  if (probes.length === 0 || numbers.some(Number.isNaN) || names.includes("")) return null;
  return {
    failure,
    probes: probes.map(({ group, address, port }) => ({ group, address, port })),
    promisedMs: draft.promisedMs,
  };
}

/** What is typed as confirmation: null where nothing has to be; undefined while it is not yet. */
export function confirmationOf(draft: DrillDraft): string | null | undefined {
  const node = nodeToConfirm(failureOf(draft));
  if (node === null) return null;
  return draft.typed === node ? node : undefined;
}

export const nodeToType = (draft: DrillDraft) => nodeToConfirm(failureOf(draft));

/** A plan as a draft again, to repeat it. */
export function draftOf(plan: DrillPlan, cluster: ClusterState): DrillDraft {
  const first = firstDraft(cluster, null);
  const asked = (probe: ProbeDraft) =>
    plan.probes.find(({ group, address }) => group === probe.group && address === probe.address);
  return {
    ...first,
    ...plan.failure,
    promisedMs: plan.promisedMs,
    probes: first.probes.map((probe) => ({ ...probe, ...asked(probe), chosen: asked(probe) !== undefined })),
  };
}
