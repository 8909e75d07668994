import { withPause } from "@/compiler/editing/edit-nodes";
import { isMovable, withGroupsBanned } from "@/compiler/editing/follow-pauses";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition, NodeDefinition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { servesOn } from "@/server/clusters/groups-on";
import { requireDataElsewhere } from "@/server/operations/checks/require-data";
import { requireStoppable } from "@/server/operations/checks/require-quorum";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { changeAtOnce } from "@/server/operations/steps/change-at-once";
import type { StateParts } from "@/server/operations/steps/member-steps";
import { waitSeconds } from "@/server/operations/steps/wait-seconds";

/** The groups that a paused node keeps, although they now run on another node. */
export const groupsThatLeft = (
  { name, paused }: Pick<NodeDefinition, "name" | "paused">,
  cluster: ClusterState | null,
): string[] =>
  (paused?.keeps ?? []).filter((kept) => {
    const group = cluster?.groups[kept];
    return group?.state === "online" && isMovable(group) && !servesOn(group, name);
  });

/** node.pause: groups that are on the node stay, no other may come. For a paused node: nor may those that have left. */
export async function pauseNode(
  run: OperationRun,
  request: RequestOf<"node.pause">,
  parts: StateParts & { groupsOn(clusterId: string, node: string): string[] },
): Promise<void> {
  const { clusterId, node } = request;
  const there = parts.groupsOn(clusterId, node);
  // Read once: the stored and the live configuration must get the same change.
  const state = parts.stateOf(clusterId);
  await changeAtOnce(run, parts, {
    clusterId,
    reason: revisionReason("revised.node-paused", { node }),
    change(before) {
      requireNode(before, node);
      const paused = before.nodes.find((each) => each.name === node && each.paused);
      return paused
        ? withGroupsBanned(before, node, groupsThatLeft(paused, state))
        : withPause(before, node, there);
    },
  });
}

/** node.drain: Pacemaker's standby; ends when nothing runs there any more. */
export async function drainNode(
  run: OperationRun,
  request: RequestOf<"node.drain">,
  parts: StateParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  requireNode(stored.definition, request.node);
  requireDataElsewhere(parts.stateOf(request.clusterId), request.node);
  const on = await commander(run, parts, stored);
  const seconds = waitSeconds(stored.definition, 300);
  await run.step(phrase("step.drain", { node: request.node }), { node: request.node }, () =>
    run.wait(on, "node.standby", { node: request.node, on: true, seconds }, seconds + 10, {
      leaves: "cancelled.drain",
      subject: request.node,
    }),
  );
}

/** node.resume: the end of pause and of drain. */
export async function resumeNode(
  run: OperationRun,
  request: RequestOf<"node.resume">,
  parts: ClusterParts,
): Promise<void> {
  const { clusterId, node } = request;
  const { on } = await changeAtOnce(run, parts, {
    clusterId,
    reason: revisionReason("revised.node-resumed", { node }),
    change(before) {
      requireNode(before, node);
      return withPause(before, node, null);
    },
  });
  await run.step(phrase("step.resume", { node: request.node }), { node: request.node }, () =>
    run.task(on, "node.standby", { node: request.node, on: false, seconds: 60 }, 70),
  );
}

/** node.start-service and node.stop-service: Corosync and Pacemaker on that node alone. */
export async function setService(
  run: OperationRun,
  request: RequestOf<"node.start-service" | "node.stop-service">,
  parts: ClusterParts,
): Promise<void> {
  const { definition } = await parts.definitions.load(request.clusterId);
  const node = requireNode(definition, request.node);
  if (request.type === "node.start-service") {
    for (const { beforeStart } of parts.nodeSettings) await beforeStart?.(run, node, definition);
    await run.step(phrase("step.start-engine", { node: node.name }), { node: node.name }, () =>
      run.task(node, "cluster.start", { seconds: 60 }, 90),
    );
  } else {
    requireStoppable(definition, node.name, parts.stateOf(request.clusterId));
    const seconds = waitSeconds(definition, 300);
    await run.step(phrase("step.stop-engine", { node: node.name }), { node: node.name }, () =>
      run.task(node, "cluster.stop", { seconds }, seconds + 10),
    );
  }
}

/** @throws ProblemError `node.unknown` */
export function requireNode(definition: Definition, name: string): Participant {
  const node = participantsOf(definition).find((candidate) => candidate.name === name);
  if (node) return node;
  throw problemError({ code: "node.unknown", params: { node: name, cluster: definition.name } });
}
