import { compile } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { dangersOfChange } from "@/compiler/safety/check-safety";
import { strandedAddresses } from "@/compiler/safety/stranded-addresses";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason, withUserReason } from "@/protocol/revision-summary";
import { surroundingsOf } from "@/protocol/surroundings";
import { nameDataLeftBehind } from "@/server/applications/data-left-behind";
import { prepareForNode } from "@/server/applications/lifecycle-steps";
import { waitForSuccessors } from "@/server/applications/wait-for-successors";
import {
  definitionWith,
  definitionWithout,
  requireNoneAwayToAdd,
  requireNoneAwayToEvict,
} from "@/server/operations/checks/membership-checks";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { requireQuorumToAdd, requireQuorumToEvict } from "@/server/operations/checks/require-quorum";
import { requireConfWritable, requireSupported } from "@/server/operations/checks/require-supported";
import { tellDangers } from "@/server/operations/checks/tell-dangers";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { DefinitionBook, StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { clusterExists, installEngine } from "@/server/operations/executors/create-cluster";
import { removeFromServers, requireConfirmed } from "@/server/operations/executors/remove-cluster";
import { attachAgain, attachWitness } from "@/server/operations/steps/attach-witness";
import { authkeyOf } from "@/server/operations/steps/authkey-of";
import { checkFenceDevices } from "@/server/operations/steps/check-fence-devices";
import { detachWitness } from "@/server/operations/steps/detach-witness";
import { forgetNode } from "@/server/operations/steps/forget-node";
import { waitSeconds } from "@/server/operations/steps/wait-seconds";

type Parts = ClusterParts & {
  definitions: DefinitionBook;
  hostnameOf(serverId: string): string;
  nodeState(clusterId: string, node: string): NodeState["state"] | null;
};

/** cluster.add-node: the new server gets the configuration, all others the new membership, then it starts. */
export async function addNode(
  run: OperationRun,
  request: RequestOf<"cluster.add-node">,
  parts: Parts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  requireNoneAwayToAdd(away(run, participantsOf(stored.definition)));
  requireConfWritable(parts.stateOf(stored.clusterId));
  const added: Participant = { name: parts.hostnameOf(request.serverId), serverId: request.serverId };
  const definition = definitionWith(stored.definition, request, added.name);
  const around = surroundingsOf(definition.nodes.map(({ serverId }) => parts.hostOf?.(serverId) ?? null));
  await tellDangers(run, [
    ...dangersOfChange(stored.definition, definition).standing,
    // No refusal: a server can be removed from the possible owners only once it is a node.
    ...strandedAddresses(definition, around),
  ]);
  const on = await commander(run, parts, stored);
  requireQuorumToAdd(definition, added.name, parts.stateOf(stored.clusterId));
  await requireNoDrift(run, stored, on);
  await run.step(phrase("step.check-server", { node: added.name }), { node: added.name }, async () => {
    const report = await run.task(added, "host.report", {}, 15);
    const { existingCluster } = report;
    if (existingCluster.corosyncConf || existingCluster.cib) throw clusterExists(added, existingCluster.name);
    requireSupported(added.name, report);
  });
  await installEngine(run, added, parts.stateOf(stored.clusterId));
  const connected = participantsOf(definition).filter((node) => run.isConnected(node));
  await checkFenceDevices(
    run,
    parts,
    fenceDevicesOf(definition),
    { ...stored.secrets, ...request.secrets },
    connected,
  );
  // The installation may have taken minutes.
  await commander(run, parts, stored);
  requireQuorumToAdd(definition, added.name, parts.stateOf(stored.clusterId));
  const change = { clusterId: stored.clusterId, before: stored.definition, after: definition };
  const follow = await prepareForNode(run, parts, "addNode", { ...change, node: added });
  const present = { clusterId: stored.clusterId, nodes: participantsOf(stored.definition), on };
  const aside = await detachWitness(run, stored.definition, present, parts);
  const settings = new Rollback();
  try {
    for (const { prepareServer } of parts.nodeSettings) await prepareServer?.(run, added, definition);
    await distributeConf(run, withoutWitness(definition), present.nodes, on, {
      authkey: await authkeyOf(run, definition, on),
      added,
    });
    await apply(run, on, definition, { secrets: { ...stored.secrets, ...request.secrets } });
    const nodes = [...present.nodes, added];
    const replaces = engineNameOf(definition);
    const whole = await attachAgain(run, definition, { ...present, nodes, replaces }, parts);
    for (const { apply } of parts.nodeSettings)
      settings.add(await apply(run, stored.definition, whole, { on, secrets: stored.secrets }));
    await run.step(phrase("step.store"), {}, () =>
      parts.definitions.save(stored, {
        definition: whole,
        secrets: request.secrets,
        author: run.user,
        reason: revisionReason("revised.node-added", { node: added.name }),
      }),
    );
  } catch (thrown) {
    // As far as it can be put back; what went wrong first is what the person is told.
    await settings.after(thrown);
    await removeFromServers(run, definition, [added], "undo").catch(() => {});
    await dismiss(run, { ...stored, definition: aside }, present.nodes, on, added.name).catch(() => {});
    const replaces = engineNameOf(definition);
    await attachWitness(run, stored.definition, { ...present, replaces }, parts).catch(() => {});
    throw thrown;
  }
  await follow();
}

/** node.evict: its groups move away, it leaves the membership, and its server forgets the cluster. */
export async function evictNode(
  run: OperationRun,
  request: RequestOf<"node.evict">,
  parts: Parts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  requireConfirmed(request.node, request.confirmName);
  const evicted = participantsOf(stored.definition).find(({ name }) => name === request.node);
  const rest = participantsOf(stored.definition).filter(({ name }) => name !== request.node);
  if (!evicted || rest.length === 0) throw lastNode(request.node);
  const state = parts.stateOf(stored.clusterId);
  const definition = definitionWithout(stored.definition, request, state);
  const commanding = await commander(run, parts, stored);
  if (!run.isConnected(evicted) && parts.nodeState(stored.clusterId, evicted.name) !== "down") {
    throw notKnownDown(evicted.name);
  }
  const on =
    rest.find(({ name }) => name === commanding.name) ??
    rest.find((node) => run.isConnected(node) && parts.nodeState(stored.clusterId, node.name) !== "down");
  if (!on) throw problemError({ code: "evict.nobody-else", params: { node: evicted.name } });
  await requireNoDrift(run, stored, on);
  const missing = away(run, rest);
  requireNoneAwayToEvict(
    missing,
    stored.definition,
    evicted.name,
    parts.nodeState(stored.clusterId, evicted.name),
  );
  requireQuorumToEvict(stored.definition, evicted.name, parts.stateOf(stored.clusterId));
  const change = { clusterId: stored.clusterId, before: stored.definition, after: definition };
  const follow = await prepareForNode(run, parts, "evictNode", { ...change, node: evicted });
  const present = [evicted, ...rest].filter((node) => run.isConnected(node));
  const cluster = { clusterId: stored.clusterId, on, replaces: engineNameOf(definition) };
  await detachWitness(run, stored.definition, { ...cluster, nodes: present }, parts);
  const isCleanedNow = run.isConnected(evicted);
  if (isCleanedNow) {
    await drain(run, parts, stored, { on, node: evicted.name, before: state }).catch(async (thrown) => {
      // Nothing left yet: the witness votes as before. What went wrong first is what the person is told.
      await attachWitness(run, stored.definition, { ...cluster, nodes: present }, parts).catch(() => {});
      throw thrown;
    });
    await removeFromServers(run, stored.definition, [evicted], "clean-up");
  }
  const without = withoutWitness(definition);
  await dismiss(run, { ...stored, definition: without }, rest, on, evicted.name);
  const whole = await attachAgain(run, definition, { ...cluster, nodes: rest }, parts);
  for (const { applyWhereConnected } of parts.nodeSettings)
    await applyWhereConnected?.(run, stored.definition, whole);
  await run.step(phrase("step.store"), {}, () =>
    parts.definitions.save(stored, {
      definition: whole,
      author: run.user,
      reason: withUserReason(revisionReason("revised.node-evicted", { node: evicted.name }), request.reason),
    }),
  );
  await nameDataLeftBehind(run, state, evicted.name);
  if (!isCleanedNow)
    await run.check(phrase("step.clean-up", { node: evicted.name }), { node: evicted.name }, async () => ({
      state: "warning",
      finding: phrase("application.cleaned-later", { node: evicted.name }),
    }));
  for (const { name: node } of missing)
    await run.check(phrase("step.write-configuration", { node }), { node }, async () => ({
      state: "warning",
      finding: phrase("evict.missed", { node, evicted: evicted.name }),
    }));
  await follow();
}

/** Ends the node's standby again if its data or the quorum would leave with it. */
async function drain(
  run: OperationRun,
  parts: Parts,
  stored: StoredDefinition,
  { on, node, before }: { on: Participant; node: string; before: ClusterState | null },
): Promise<void> {
  const stateNow = () => parts.stateOf(stored.clusterId);
  const seconds = waitSeconds(run, stored.definition, 300);
  await run.step(phrase("step.drain", { node }), { node }, () =>
    run.task(on, "node.standby", { node, on: true, seconds }, seconds + 10),
  );
  const rollback = new Rollback();
  if (before?.nodes[node]?.state !== "paused")
    // The node that took the first command may be the one that failed.
    rollback.add(async () =>
      run.task(await commander(run, parts, stored), "node.standby", { node, on: false, seconds: 60 }, 70),
    );
  try {
    if (Object.values(before?.applications ?? {}).some(({ dataSets }) => dataSets.length > 0))
      await run.step(phrase("step.wait-successors", { node }), {}, () =>
        waitForSuccessors(before, node, stateNow),
      );
    // The drain may have taken minutes.
    await commander(run, parts, stored);
    requireQuorumToEvict(withoutWitness(stored.definition), node, stateNow());
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}

const away = (run: OperationRun, nodes: Participant[]) => nodes.filter((node) => !run.isConnected(node));

/** A stopped node leaves: the others get the membership without it, forget it, and what refers to it goes. */
async function dismiss(
  run: OperationRun,
  without: StoredDefinition,
  rest: Participant[],
  on: Participant,
  name: string,
): Promise<void> {
  await distributeConf(run, without.definition, rest, on, null);
  await forgetNode(run, rest, name);
  await apply(run, on, without.definition, without);
}

/** The new corosync.conf on every present node (and the added one), then everyone rereads it. */
async function distributeConf(
  run: OperationRun,
  definition: Definition,
  present: Participant[],
  on: Participant,
  joining: { authkey: string | null; added: Participant } | null,
): Promise<void> {
  const { corosyncConf } = compile(definition, "masked");
  const clusterName = engineNameOf(definition);
  const write = (node: Participant, authkey: string | null, replaces: string | null) =>
    run.step(phrase("step.write-configuration", { node: node.name }), { node: node.name }, () =>
      run.task(node, "cluster.write-configuration", { clusterName, corosyncConf, authkey, replaces }),
    );
  await settleAll([
    ...present.filter((node) => run.isConnected(node)).map((node) => write(node, null, clusterName)),
    ...(joining ? [write(joining.added, joining.authkey, null)] : []),
  ]);
  await run.step(phrase("step.reload"), { node: on.name }, async () => {
    await run.task(on, "cluster.reload-corosync", {});
    // The token timeout follows the number of nodes. Corosync derives the ping times of a reload from the previous timeout.
    await run.task(on, "cluster.reload-corosync", {});
  });
  if (!joining) return;
  const { added } = joining;
  await run.step(phrase("step.start-engine", { node: added.name }), { node: added.name }, () =>
    run.task(added, "cluster.start", { seconds: 60 }, 90),
  );
  await run.step(phrase("step.wait-online"), {}, () =>
    run.task(on, "cluster.wait-online", { nodes: [added.name], seconds: 90 }, 100),
  );
}

async function apply(
  run: OperationRun,
  on: Participant,
  definition: Definition,
  { secrets }: Pick<StoredDefinition, "secrets">,
): Promise<void> {
  await run.step(phrase("step.apply-configuration"), { node: on.name }, () =>
    run.task(on, "cib.apply", { configuration: compile(definition, secrets).configuration, guard: null }),
  );
}

/** Evicting what may still run would let others take over what it owns. */
const notKnownDown = (node: string) =>
  problemError({ code: "node.not-known-down", params: { node }, detail: { node } });

const lastNode = (node: string) => problemError({ code: "node.last", params: { node } });
