import { type Application, type DataCopy, isUpToDate } from "@/protocol/application";
import { serviceOf } from "@/protocol/application-service";
import type { AttentionStep } from "@/protocol/attention";
import { withoutInstance } from "@/protocol/clone-instance";
import type { NodeState } from "@/protocol/console-state";
import { phrase } from "@/protocol/phrase";
import { STUCK_AFTER_MS } from "@/server/attention/kinds/group-stuck";
import { nodeNotFenced } from "@/server/attention/kinds/node-not-fenced";
import type { FindTrouble, Situation, Trouble } from "@/server/attention/situation";
import { isOptIn, standbysOf } from "@/server/clusters/standbys";

/** A failover in which nothing has started or stopped for this long has stalled. */
const IDLE_MS = 20_000;
/** Pacemaker dates failures by the node's clock. */
const CLOCKS_APART_MS = 5000;
const MOST_STEPS = 8;

type Resource = Situation["cluster"]["resources"][string];

/** Lost nodes whose applications the cluster is moving. An application leaves the item when its failover fails or stalls. */
export const failingOver: FindTrouble = (situation) => {
  if (situation.cluster.quorum?.quorate !== true) return [];
  return Object.values(situation.cluster.nodes).flatMap((node) => failoverFrom(node, situation) ?? []);
};

function failoverFrom(node: NodeState, situation: Situation): Trouble | null {
  const { cluster, previous, now } = situation;
  const { name } = node;
  const before = previous?.attention.find(
    ({ kind, about }) => kind === "failing-over" && about.name === name,
  );
  const wentDown = node.state === "down" && previous !== null && previous.nodes[name]?.state !== "down";
  const isLost = node.state === "fencing" || wentDown;
  if (!before && !isLost) return null;
  if (nodeNotFenced(situation).some(({ about }) => about.name === name)) return null;

  const since = before?.since ?? node.since ?? now;
  const known = new Set(before?.applications);
  const downParts = ({ groups }: Application) => groups.filter((each) => serviceOf(cluster, each) === "down");
  const ranThere = (group: string) =>
    [cluster, previous].some((state) => state?.groups[group]?.nodes.includes(name));
  const affected = Object.values(cluster.applications).filter(
    (each) =>
      known.has(each.name) ||
      (isLost && downParts(each).some(ranThere) && hadStandby(each.name, name, situation)),
  );
  const isIdle =
    node.state !== "fencing" && hasStalled(affected, Math.max(since, node.since ?? 0), situation);
  const failed = groupsThatFailed(name, since, situation);
  const canGoOn = (group: string) => !isIdle && !failed.has(group) && canStart(group, situation);
  const moving = affected.filter((each) => downParts(each).every(canGoOn));
  if (moving.every((each) => downParts(each).length === 0)) return null;

  const fencing: AttentionStep = {
    phrase: phrase("attention.step.fence", { node: name }),
    state: node.state === "fencing" ? "running" : "done",
  };
  return {
    kind: "failing-over",
    level: "down",
    about: { kind: "node", name },
    phrase: phrase("attention.failing-over", { node: name }),
    causes: [],
    since,
    remedies: [],
    applications: moving.map((each) => each.name),
    steps: [
      ...(cluster.fencing.enabled ? [fencing] : []),
      ...moving.slice(0, MOST_STEPS).map((each) => startStep(each, downParts(each).length === 0, situation)),
    ],
  };
}

/** false: before the loss, the other nodes were known to lack usable data of the application. */
function hadStandby(application: string, lost: string, { previous }: Situation): boolean {
  const mayTakeOver = (copy: DataCopy) =>
    copy.place !== lost && (isUpToDate(copy) || copy.standing === "unknown" || copy.mayTakeOver);
  const dataSets = previous?.applications[application]?.dataSets ?? [];
  return dataSets.every(({ places, copies }) => places !== "nodes" || copies.some(mayTakeOver));
}

const resourcesOf = (groups: readonly string[], { cluster }: Situation): Resource[] =>
  groups
    .flatMap((group) => cluster.groups[group]?.resources ?? [])
    .flatMap((each) => cluster.resources[each] ?? []);

const isPending = ({ state }: Resource) => state === "online-pending" || state === "offline-pending";

/** Applications may wait for each other, so progress of any of them counts. */
function hasStalled(applications: readonly Application[], since: number, situation: Situation): boolean {
  const resources = applications.flatMap(({ groups }) => resourcesOf(groups, situation));
  const changedAt = resources.reduce((latest, each) => Math.max(latest, each.since ?? 0), since);
  return situation.now - changedAt >= (resources.some(isPending) ? STUCK_AFTER_MS : IDLE_MS);
}

/** Groups that failed on another node since the loss. Older failures say nothing about this failover. */
function groupsThatFailed(
  lost: string,
  since: number,
  { cluster }: Situation,
): Set<string | null | undefined> {
  const failures = cluster.failures.filter(
    ({ node, at }) => node !== lost && (at ?? 0) >= since - CLOCKS_APART_MS,
  );
  return new Set(failures.map(({ resource }) => cluster.resources[withoutInstance(resource)]?.group));
}

function canStart(name: string, situation: Situation): boolean {
  const { cluster, definition, now } = situation;
  const resources = resourcesOf([name], situation);
  const hangs = (each: Resource) => isPending(each) && now - (each.since ?? now) >= STUCK_AFTER_MS;
  if (resources.some((each) => each.state === "blocked" || hangs(each))) return false;
  const group = { name, nodes: [], resources: resources.map((each) => each.name) };
  return isOptIn(definition) || standbysOf(group, cluster, definition).able.length > 0;
}

function startStep({ name, groups }: Application, isDone: boolean, situation: Situation): AttentionStep {
  const node = situation.cluster.groups[name]?.owner;
  if (isDone && node)
    return { phrase: phrase("attention.step.started", { application: name, node }), state: "done" };
  const resource = resourcesOf(groups, situation).find(isPending)?.name;
  if (isDone || resource === undefined)
    return {
      phrase: phrase("attention.step.start", { application: name }),
      state: isDone ? "done" : "waiting",
    };
  return { phrase: phrase("attention.step.starting", { application: name, resource }), state: "running" };
}
