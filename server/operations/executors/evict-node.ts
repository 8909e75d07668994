import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import type { ClusterState } from "@/protocol/console-state";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason, withUserReason } from "@/protocol/revision-summary";
import { isVoting } from "@/protocol/voting";
import { nameDataLeftBehind } from "@/server/applications/data-left-behind";
import { prepareForNode } from "@/server/applications/lifecycle-steps";
import { waitForSuccessors } from "@/server/applications/wait-for-successors";
import { NO_EARLIER_EVICTION, readEarlierEviction } from "@/server/operations/checks/earlier-eviction";
import { definitionWithout, requireNoneAwayToEvict } from "@/server/operations/checks/membership-checks";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { requireQuorumToEvict } from "@/server/operations/checks/require-quorum";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { removeFromServers, requireConfirmed } from "@/server/operations/executors/remove-cluster";
import { attachAgain, requireWitnessAgent, restoreWitness } from "@/server/operations/steps/attach-witness";
import { detachWitness, finishDetach, requireDetachable } from "@/server/operations/steps/detach-witness";
import { away, dismiss } from "@/server/operations/steps/membership-steps";
import { announceCleanUp, type RevokingParts, revokeServers } from "@/server/operations/steps/revoke-servers";
import { waitSeconds } from "@/server/operations/steps/wait-seconds";

/** node.evict: its groups move away, it leaves the membership, and its server forgets the cluster. */
export async function evictNode(
  run: OperationRun,
  request: RequestOf<"node.evict">,
  parts: RevokingParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  requireConfirmed(request.node, request.confirmName);
  const evicted = participantsOf(stored.definition).find(({ name }) => name === request.node);
  const rest = participantsOf(stored.definition).filter(({ name }) => name !== request.node);
  if (!evicted || rest.length === 0) throw lastNode(request.node);
  const state = parts.stateOf(stored.clusterId);
  const definition = definitionWithout(stored.definition, request, state);
  let on = await requireReady(run, parts, stored, evicted);
  // The witness cannot be removed while a node is lost, so that node may leave at the witness's cost.
  if (run.isConnected(evicted) || fencesByWatchdog(definition)) requireWitnessAgent(run, definition, parts);
  const { stages, isDetached, isDismissed } = isVoting(parts.nodeState(stored.clusterId, evicted.name))
    ? NO_EARLIER_EVICTION
    : await readEarlierEviction(run, stored.definition, definition);
  await requireNoDrift(run, stored, on, stages);
  const present = [evicted, ...rest].filter((node) => run.isConnected(node));
  const cluster = { clusterId: stored.clusterId, replaces: engineNameOf(definition), nodes: present };
  // The witness may have left only the file of a stopped node, and still vote.
  if (isDetached) requireDetachable(isDismissed ? definition : stored.definition, cluster.clusterId, parts);
  const change = { clusterId: stored.clusterId, before: stored.definition, after: definition };
  const follow = await prepareForNode(run, parts, "evictNode", { ...change, node: evicted });
  const isCleanedNow = run.isConnected(evicted);
  const requireCleanedOrDown = () => {
    if (!isCleanedNow && parts.nodeState(stored.clusterId, evicted.name) !== "down")
      throw notKnownDown(evicted.name);
  };
  requireCleanedOrDown();
  const left = isCleanedNow ? [] : [evicted];
  const replaceKey = await revokeServers(run, parts, stored, left);
  const current = isDetached ? withoutWitness(stored.definition) : stored.definition;
  const aside = await detachWitness(run, current, { ...cluster, on }, parts);
  const rollback = new Rollback();
  rollback.add(() => restoreWitness(run, current, { ...cluster, on }, parts));
  try {
    if (isCleanedNow && !isDismissed)
      await drain(run, parts, stored, { on, node: evicted.name, before: state }, rollback);
    // Minutes may have passed.
    on = await requireReady(run, parts, { ...stored, definition: aside }, evicted);
    requireCleanedOrDown();
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
  let missing: Participant[];
  try {
    if (isCleanedNow) await removeFromServers(run, stored.definition, [evicted], "clean-up");
    missing = away(run, rest);
    await dismiss(run, { ...stored, definition: withoutWitness(definition) }, rest, on, evicted.name);
  } catch (thrown) {
    // The node may still be stopping. Without its vote, attaching the witness could cost the others their quorum.
    if (stored.definition.witness) await warnWithoutWitness(run, evicted.name);
    throw thrown;
  }
  if (isDetached) await finishDetach(run, stored.definition, cluster, parts);
  const whole = await attachAgain(run, definition, { ...cluster, on, nodes: rest }, parts);
  for (const { applyWhereConnected } of parts.nodeSettings)
    await applyWhereConnected?.(run, stored.definition, whole);
  await run.step(phrase("step.store"), {}, () =>
    parts.definitions.save(stored, {
      definition: whole,
      author: run.user,
      reason: withUserReason(revisionReason("revised.node-evicted", { node: evicted.name }), request.reason),
    }),
  );
  await replaceKey();
  await nameDataLeftBehind(run, state, evicted.name);
  await announceCleanUp(run, left);
  for (const { name: node } of missing)
    await run.check(phrase("step.write-configuration", { node }), { node }, async () => ({
      state: "warning",
      finding: phrase("evict.missed", { node, evicted: evicted.name }),
    }));
  await follow();
}

/** Answers the node through which to command the others. @throws ProblemError if they cannot do without the evicted one now */
async function requireReady(
  run: OperationRun,
  parts: ClusterParts,
  stored: StoredDefinition,
  evicted: Participant,
): Promise<Participant> {
  const { clusterId, definition } = stored;
  const commanding = await commander(run, parts, stored);
  const rest = participantsOf(definition).filter(({ name }) => name !== evicted.name);
  const state = parts.nodeState(clusterId, evicted.name);
  if (!run.isConnected(evicted) && state !== "down") throw notKnownDown(evicted.name);
  const on = rest.find(({ name }) => name === commanding.name) ?? firstRunning(run, parts, clusterId, rest);
  if (!on) throw problemError({ code: "evict.nobody-else", params: { node: evicted.name } });
  requireNoneAwayToEvict(away(run, rest), definition, evicted.name, state);
  requireQuorumToEvict(definition, evicted.name, parts.stateOf(clusterId));
  return on;
}

const firstRunning = (run: OperationRun, parts: ClusterParts, clusterId: string, nodes: Participant[]) =>
  nodes.find((node) => run.isConnected(node) && parts.nodeState(clusterId, node.name) !== "down");

/** Waits until other nodes have the node's applications and current data. */
async function drain(
  run: OperationRun,
  parts: ClusterParts,
  { clusterId, definition }: StoredDefinition,
  { on, node, before }: { on: Participant; node: string; before: ClusterState | null },
  rollback: Rollback,
): Promise<void> {
  const seconds = waitSeconds(definition, 300);
  await run.step(phrase("step.drain", { node }), { node }, () =>
    run.task(on, "node.standby", { node, on: true, seconds }, seconds + 10),
  );
  if (before?.nodes[node]?.state !== "paused")
    rollback.add(() => {
      const running = firstRunning(run, parts, clusterId, [on, ...participantsOf(definition)]) ?? on;
      return run.step(phrase("step.resume", { node }), { node, section: phrase("section.undo") }, () =>
        run.task(running, "node.standby", { node, on: false, seconds: 60 }, 70),
      );
    });
  if (Object.values(before?.applications ?? {}).some(({ dataSets }) => dataSets.length > 0))
    await run.step(phrase("step.wait-successors", { node }), {}, () =>
      waitForSuccessors(before, node, () => parts.stateOf(clusterId)),
    );
}

const warnWithoutWitness = (run: OperationRun, node: string) =>
  run.check(phrase("step.witness-again"), { section: phrase("section.witness") }, async () => ({
    state: "warning",
    finding: phrase("evict.without-witness"),
    remedy: phrase("evict.without-witness.remedy", { node }),
  }));

/** Evicting what may still run would let others take over what it owns. */
const notKnownDown = (node: string) =>
  problemError({ code: "node.not-known-down", params: { node }, detail: { node } });

const lastNode = (node: string) => problemError({ code: "node.last", params: { node } });
