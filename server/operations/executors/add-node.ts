import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { dangersOfChange } from "@/compiler/safety/check-safety";
import { strandedAddresses } from "@/compiler/safety/stranded-addresses";
import { isExternalFenceType } from "@/protocol/names";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { surroundingsOf } from "@/protocol/surroundings";
import { prepareForNode } from "@/server/applications/lifecycle-steps";
import { definitionWith, requireNoneAwayToAdd } from "@/server/operations/checks/membership-checks";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { requireQuorumToAdd } from "@/server/operations/checks/require-quorum";
import { requireConfWritable, requireSupported } from "@/server/operations/checks/require-supported";
import { tellDangers } from "@/server/operations/checks/tell-dangers";
import { commander, connectedNodes, participantsOf } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { clusterExists, installEngine } from "@/server/operations/executors/create-cluster";
import { removeFromServers } from "@/server/operations/executors/remove-cluster";
import { askFenceDevice, type FenceTestParts } from "@/server/operations/executors/test-fence-device";
import { attachAgain, requireWitnessAgent, restoreWitness } from "@/server/operations/steps/attach-witness";
import { authkeyOf } from "@/server/operations/steps/authkey-of";
import { checkFenceDevices } from "@/server/operations/steps/check-fence-devices";
import { detachWitness } from "@/server/operations/steps/detach-witness";
import {
  applyDefinition,
  away,
  dismiss,
  distributeMembers,
} from "@/server/operations/steps/membership-steps";

type Parts = FenceTestParts & { hostnameOf(serverId: string): string };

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
  const requireReady = async (): Promise<Participant> => {
    const on = await commander(run, parts, stored);
    requireNoneAwayToAdd(away(run, participantsOf(stored.definition)));
    const state = parts.stateOf(stored.clusterId);
    requireQuorumToAdd(definition, added.name, state);
    requireWitnessAgent(run, definition, parts);
    for (const { checkRequest } of parts.nodeSettings) checkRequest?.(request, stored.definition, state);
    await requireNoDrift(run, stored, on);
    return on;
  };
  await requireReady();
  await run.step(phrase("step.check-server", { node: added.name }), { node: added.name }, async () => {
    const report = await run.task(added, "host.report", {}, 15);
    const { existingCluster } = report;
    if (existingCluster.corosyncConf || existingCluster.cib) throw clusterExists(added, existingCluster.name);
    requireSupported(added.name, report);
  });
  await installEngine(run, added, parts.stateOf(stored.clusterId));
  const connected = connectedNodes(run, definition);
  await checkFenceDevices(
    run,
    parts,
    fenceDevicesOf(definition),
    { ...stored.secrets, ...request.secrets },
    connected,
  );
  const tests = await testFencingOf(
    run,
    parts,
    { definition, secrets: { ...stored.secrets, ...request.secrets } },
    added.name,
  );
  // The installation may have taken minutes.
  const on = await requireReady();
  const change = { clusterId: stored.clusterId, before: stored.definition, after: definition };
  const follow = await prepareForNode(run, parts, "addNode", { ...change, node: added });
  const present = { clusterId: stored.clusterId, nodes: participantsOf(stored.definition), on };
  const aside = await detachWitness(run, stored.definition, present, parts);
  const settings = new Rollback();
  let saved: StoredDefinition;
  try {
    for (const { prepareServer } of parts.nodeSettings) await prepareServer?.(run, added, definition);
    await distributeMembers(run, withoutWitness(definition), present.nodes, on, {
      authkey: await authkeyOf(run, definition, on),
      added,
    });
    await applyDefinition(run, on, definition, { secrets: { ...stored.secrets, ...request.secrets } });
    const nodes = [...present.nodes, added];
    const replaces = engineNameOf(definition);
    const whole = await attachAgain(run, definition, { ...present, nodes, replaces }, parts);
    for (const { apply } of parts.nodeSettings)
      settings.add(await apply(run, stored.definition, whole, { on, secrets: stored.secrets }));
    saved = await run.step(phrase("step.store"), {}, () =>
      parts.definitions.save(stored, {
        definition: whole,
        secrets: request.secrets,
        author: run.user,
        reason: revisionReason("revised.node-added", { node: added.name }),
      }),
    );
  } catch (thrown) {
    // Undo as much as possible, and report the first error.
    await settings.after(thrown);
    await removeFromServers(run, definition, [added], "undo").catch(() => {});
    await dismiss(run, { ...stored, definition: aside }, present.nodes, on, added.name).catch(() => {});
    const replaces = engineNameOf(definition);
    await restoreWitness(run, stored.definition, { ...present, replaces }, parts);
    throw thrown;
  }
  await follow();
  for (const { device, test } of tests) await parts.recordFenceTest(saved, device, test);
}

/** These cut a node off from its disks, and call it off until it has joined. */
const RESERVING = ["fence_scsi", "fence_mpath"];

/** A node that cannot be fenced would block the failover of whatever it owns. One device that knows it is enough. */
async function testFencingOf(
  run: OperationRun,
  parts: Parts,
  wanted: Pick<StoredDefinition, "definition" | "secrets">,
  node: string,
) {
  const devices = fenceDevicesOf(wanted.definition).filter(
    ({ type, plugs }) => node in plugs && !isExternalFenceType(type) && !RESERVING.includes(type),
  );
  const tests = [];
  for (const { name: device } of devices)
    tests.push({
      device,
      test: { at: Date.now(), by: run.user, answers: await askFenceDevice(run, parts, wanted, device) },
    });
  const isKnown = tests.some(({ test }) =>
    test.answers.every(({ from, target, power }) => target !== node || from === node || power === "on"),
  );
  if (devices.length === 0 || isKnown) return tests;
  const plugs = devices.map(({ plugs }) => plugs[node]).join(", ");
  throw problemError({ code: "add-node.not-fenceable", params: { node, plugs } });
}
