import { readMembers } from "@/compiler/adopt/corosync-members";
import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { compile } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { isSameNodeName } from "@/compiler/editing/node-names";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { requireValid } from "@/compiler/validate-definition";
import type { Definition, NodeDefinition } from "@/protocol/definition";
import { type HostReport, witnessPackageNames } from "@/protocol/host-report";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason, withUserReason } from "@/protocol/revision-summary";
import { addressForm, isSameAddress } from "@/protocol/subnet";
import { prepareForNode } from "@/server/applications/lifecycle-steps";
import { requireDelayWrapper, usesDelayWrapper } from "@/server/operations/checks/require-delay-wrapper";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { requireConfWritable, requireSupported } from "@/server/operations/checks/require-supported";
import { commander } from "@/server/operations/engine/commander";
import type { Afterwards } from "@/server/operations/engine/lifecycle";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { clusterExists, installEngine } from "@/server/operations/executors/create-cluster";
import { removeFromServers, requireConfirmed } from "@/server/operations/executors/remove-cluster";
import { connectToWitness } from "@/server/operations/steps/attach-witness";
import { authkeyOf } from "@/server/operations/steps/authkey-of";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { checkFenceDevices } from "@/server/operations/steps/check-fence-devices";
import { installOnServer } from "@/server/operations/steps/install-on-server";
import { announceCleanUp, type RevokingParts, revokeServers } from "@/server/operations/steps/revoke-servers";

export type ReplaceParts = RevokingParts & { forgetServer(serverId: string): Promise<void> };

/**
 * node.replace-server: the only way to give a node another server. If it is the same machine, which lost its key and joined
 * again, the cluster already runs there. A new machine needs the node's name and addresses; it gets the cluster's
 * configuration and starts.
 */
export async function replaceServer(
  run: OperationRun,
  request: RequestOf<"node.replace-server">,
  parts: ReplaceParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  requireConfirmed(request.node, request.confirmName);
  const { definition } = stored;
  const node = definition.nodes.find(({ name }) => name === request.node);
  if (!node) throw unknownNode(request.node, definition.name);
  const joined: Participant = { name: node.name, serverId: request.serverId };
  if (run.isReachable(node)) throw stillThere(node.name);
  const { report, runsAlready } = await run.step(
    phrase("step.check-replacement", { node: node.name }),
    { node: node.name },
    async () => {
      const found = await run.task(joined, "host.report", {}, 15);
      requireSameNode(definition, node, found);
      const { corosyncConf, cib, name } = found.existingCluster;
      const isOther = corosyncConf ? (name ?? "") !== engineNameOf(definition) : cib;
      if (isOther) throw clusterExists(joined, name);
      return { report: found, runsAlready: corosyncConf };
    },
  );
  const replaced = withServer(definition, node, request.serverId, report);
  requireValid(replaced);
  await checkFenceDevices(run, parts, fenceDevicesOf(replaced), stored.secrets, [joined]);
  if (usesDelayWrapper(replaced)) await requireDelayWrapper(run, [joined]);
  const { clusterId } = stored;
  const prepare = () =>
    prepareForNode(run, parts, "replaceServer", {
      clusterId,
      before: definition,
      after: replaced,
      node: joined,
      isNewMachine: !runsAlready,
    });
  let follow: Afterwards;
  // The same machine has nothing to be cleaned of, and the console refuses its old certificate from now on.
  let dismissOld = () => parts.forgetServer(node.serverId);
  if (runsAlready) follow = await prepare();
  else {
    requireConfWritable(parts.stateOf(clusterId), node.name);
    requireSupported(node.name, report);
    // Waits for an overdue view: without one, every node is unknown.
    if (definition.nodes.some((each) => run.isConnected(each))) await parts.commandNode(clusterId, run);
    // Two servers must never run with the same node ID.
    if (parts.nodeState(stored.clusterId, node.name) !== "down") throw notKnownDown(node.name);
    requireDataSafe(definition, replaced, parts.stateOf(clusterId), { abandonData: request.abandonData });
    const on = await commander(run, parts, stored);
    await requireNoDrift(run, stored, on);
    await installEngine(run, joined, parts.stateOf(clusterId));
    follow = await prepare();
    const replaceKey = await revokeServers(run, parts, stored, [node]);
    dismissOld = () => replaceKey().then(() => announceCleanUp(run, [node]));
    try {
      await start(run, replaced, joined, on, parts);
    } catch (thrown) {
      await removeFromServers(run, definition, [joined], "undo").catch(() => {});
      throw thrown;
    }
  }
  await run.step(phrase("step.store"), {}, () =>
    parts.definitions.save(stored, {
      definition: replaced,
      author: run.user,
      reason: withUserReason(revisionReason("revised.server-replaced", { node: node.name }), request.reason),
    }),
  );
  await dismissOld();
  await follow();
  // The adapters of a new machine may have other names, which applications may have to follow.
  const followed = (now: Definition) => withNodesFollowed(definition, now);
  if (compile(followed(replaced), "masked").configuration !== compile(replaced, "masked").configuration)
    await changeDefinition(
      run,
      parts,
      clusterId,
      revisionReason("revised.server-replaced", { node: node.name }),
      followed,
    );
}

async function start(
  run: OperationRun,
  definition: Definition,
  joined: Participant,
  on: Participant,
  parts: ReplaceParts,
): Promise<void> {
  const about = { node: joined.name };
  if (definition.witness)
    await run.step(phrase("step.install-packages", about), about, () =>
      installOnServer(run, joined, [witnessPackageNames.node]),
    );
  await run.step(phrase("step.write-configuration", about), about, async () => {
    const authkey = await authkeyOf(run, definition, on);
    const { corosyncConf } = compile(definition, "masked");
    const clusterName = engineNameOf(definition);
    await run.task(joined, "cluster.write-configuration", {
      clusterName,
      corosyncConf,
      authkey,
      replaces: null,
    });
    for (const { prepareServer } of parts.nodeSettings) await prepareServer?.(run, joined, definition);
  });
  await run.step(phrase("step.start-engine", about), about, () =>
    run.task(joined, "cluster.start", { seconds: 60 }, 90),
  );
  await connectToWitness(run, definition, joined, parts);
  await run.step(phrase("step.wait-online"), {}, () =>
    run.task(on, "cluster.wait-online", { nodes: [joined.name], seconds: 90 }, 100),
  );
  for (const { restore } of parts.nodeSettings) await restore?.(run, definition);
}

/** The others find the node at its addresses. Its host name counts unless a found corosync.conf gives the node a name. */
export function requireSameNode(definition: Definition, { name }: NodeDefinition, report: HostReport): void {
  const isNamed = readMembers(definition.foreignCorosyncConf ?? "").nodes.some((node) => node.name === name);
  if (!isNamed && !isSameNodeName(report.hostname, name)) throw otherName(name, report.hostname);
  const own = new Set(
    report.interfaces.flatMap(({ addresses }) => addresses.map(({ address }) => addressForm(address))),
  );
  const missing = definition.networks
    .flatMap(({ interfaces }) => interfaces)
    .filter((entry) => entry.node === name && !own.has(addressForm(entry.address)))
    .map(({ address }) => address);
  if (missing.length > 0) throw otherAddresses(name, missing);
}

/** The adapters of another machine may have other names. */
function withServer(
  definition: Definition,
  { name }: NodeDefinition,
  serverId: string,
  { interfaces }: HostReport,
): Definition {
  const adapterWith = (address: string) =>
    interfaces.find(({ addresses }) => addresses.some((each) => isSameAddress(each.address, address)))?.name;
  return {
    ...definition,
    nodes: definition.nodes.map((each) => (each.name === name ? { ...each, serverId } : each)),
    networks: definition.networks.map((network) => ({
      ...network,
      interfaces: network.interfaces.map((entry) =>
        entry.node === name ? { ...entry, adapter: adapterWith(entry.address) ?? entry.adapter } : entry,
      ),
    })),
  };
}

const unknownNode = (node: string, cluster: string) =>
  problemError({ code: "node.unknown", params: { node, cluster } });

const stillThere = (node: string) => problemError({ code: "replace.still-there", params: { node } });

const otherName = (node: string, hostname: string) =>
  problemError({ code: "replace.other-name", params: { node, hostname } });

const otherAddresses = (node: string, missing: string[]) =>
  problemError({ code: "replace.other-addresses", params: { node, addresses: missing.join(", ") } });

const notKnownDown = (node: string) => problemError({ code: "replace.not-known-down", params: { node } });
