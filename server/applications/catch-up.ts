import { randomUUID } from "node:crypto";
import type { EventEmitter } from "node:events";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { Operation } from "@/protocol/operation";
import { type CatchUpParts, cleanUpIfLeft, renewKeys, revokeMissed } from "@/server/applications/departures";
import { FOLLOW_SECONDS, followInput } from "@/server/applications/follow-task";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { participantsOf } from "@/server/operations/engine/commander";
import { OperationRun } from "@/server/operations/engine/operation-run";
import type { Ending } from "@/server/shut-down";

const LOOK_EVERY_MS = 1000;
/** After a restart of the console, all servers are due at once. */
const SERVERS_PER_LOOK = 4;
const FIRST_RETRY_MS = 5000;
const LAST_RETRY_MS = 10 * 60_000;

export type OperationEnds = EventEmitter<{ ended: [Operation] }>;

/** Whether the nodes may not have followed the definition that this operation leaves. */
const leavesNodesBehind = ({ type, steps }: Operation): boolean =>
  type === "cluster.take-over-changes" ||
  steps.some(({ title, state }) => title.code === "step.follow-cluster" && state !== "succeeded") ||
  steps.some(({ finding }) => finding?.code === "key.replaced-later");

/** A server gets the changes of its cluster's applications that it has missed, at the latest when its agent connects (L5). */
export function startCatchUp(parts: CatchUpParts, operationEnds: OperationEnds): Ending {
  const { hub, clusters, log } = parts;
  /** By server id. */
  const due = new Map<string, { at: number; failures: number }>();
  const running = new Set<string>();
  const schedule = (serverId: string) => due.set(serverId, { at: 0, failures: 0 });
  /** By server id: the revision of its cluster when it last caught up. */
  const followed = new Map<string, number>();
  hub.onConnection(schedule);
  // An agent can fall silent and come back on one connection. A busy one does so all the time.
  hub.onPresence((serverId, connected) => {
    const revision = clusters.ofServer(serverId)?.revision;
    if (connected && (revision === undefined || revision !== followed.get(serverId))) schedule(serverId);
  });
  operationEnds.on("ended", (operation) => {
    if (!operation.clusterId || !leavesNodesBehind(operation)) return;
    for (const { serverId } of Object.values(clusters.state(operation.clusterId)?.nodes ?? {}))
      schedule(serverId);
  });
  const timer = setInterval(() => {
    let started = 0;
    for (const [serverId, { at, failures }] of due) {
      if (started === SERVERS_PER_LOOK) break;
      if (at > performance.now() || running.has(serverId) || !isReady(parts, serverId)) continue;
      started += 1;
      due.delete(serverId);
      running.add(serverId);
      const revision = clusters.ofServer(serverId)?.revision ?? 0;
      catchUp(parts, serverId)
        .then(() => followed.set(serverId, revision))
        .finally(() => running.delete(serverId))
        .catch((error) => {
          log.warn({ error, server: serverId }, "a server could not catch up with its cluster");
          const delay = Math.min(FIRST_RETRY_MS * 2 ** failures, LAST_RETRY_MS);
          if (!due.has(serverId))
            due.set(serverId, { at: performance.now() + delay, failures: failures + 1 });
        });
    }
  }, LOOK_EVERY_MS);
  return ["catch-up", () => clearInterval(timer)];
}

function isReady({ hub, clusters, operations }: CatchUpParts, serverId: string): boolean {
  if (!hub.isConnected(serverId) || !clusters.report(serverId).host) return false;
  const cluster = clusters.ofServer(serverId);
  if (!cluster) return true;
  const state = clusters.state(cluster.id);
  return Boolean(state?.seenBy && !state.creation && !state.drift && !operations.changeOf(cluster.id));
}

async function catchUp(parts: CatchUpParts, serverId: string): Promise<void> {
  const { hub, clusters, operations } = parts;
  const cluster = clusters.ofServer(serverId);
  // Another release's agent connects again when it is updated.
  if (hub.greetingOf(serverId)?.protocol !== PROTOCOL_VERSION) return;
  await revokeMissed(parts, serverId);
  if (!cluster) return cleanUpIfLeft(parts, serverId);
  const { id: clusterId, definition, revision, creationOperationId } = cluster;
  const nodes = participantsOf(definition);
  const node = nodes.find((each) => each.serverId === serverId);
  const on = nodes.find(({ name }) => name === clusters.state(clusterId)?.seenBy);
  if (!node || !on) throw new Error("No node reports the cluster");
  const run = new OperationRun(randomUUID(), "console", hub, () => {});
  const secrets = await clusters.secrets(clusterId);
  // A console that was restored from a backup may not know an application. The nodes would remove its keys.
  await requireNoDrift(run, { clusterId, definition, revision, creationOperationId, secrets }, on);
  if (operations.changeOf(clusterId) || clusters.ofServer(serverId)?.revision !== revision)
    throw new Error("The cluster has changed meanwhile");
  await run.task(node, "cluster.follow", followInput(definition, node.name), FOLLOW_SECONDS);
  await renewKeys(run, parts, { clusterId, definition }, node);
}
