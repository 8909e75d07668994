import { afterCompiling } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { hasQuorum } from "@/compiler/corosync-conf/has-quorum";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { UNIT_RELOAD_SECONDS } from "@/protocol/agent-task";
import type { Definition } from "@/protocol/definition";
import { witnessPackageNames } from "@/protocol/host-report";
import { phrase, problemError } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { installOnServer } from "@/server/operations/steps/install-on-server";
import { distributeConf } from "@/server/operations/steps/link-steps";
import { disconnect, retire } from "@/server/operations/steps/release-witness";

/** How long the witness may take to start, and a node to have its vote. */
const SECONDS = 30;

/** Where a cluster's witness changes: its nodes, as far as they take part, and the one to command it through. */
export interface OnCluster {
  clusterId: string;
  nodes: Participant[];
  on: Participant;
  /** The name in the nodes' corosync.conf so far, where it changes too. */
  replaces: string;
}

type Parts = Pick<ClusterParts, "participant" | "namesAtWitness">;

/**
 * The witness of a definition gets its vote in a running cluster of which every node is there: keys first, then the
 * configuration everywhere, then the nodes connect. A failure is rolled back; installed packages stay.
 * @throws ProblemError `witness.agents-missing` | `cluster.not-online` | `witness.no-vote` | what a task throws
 */
export async function attachWitness(
  run: OperationRun,
  definition: Definition,
  { clusterId, nodes, on, replaces }: OnCluster,
  parts: Parts,
  { mayStillVote = false } = {},
): Promise<void> {
  if (!definition.witness) return;
  const section = phrase("section.witness");
  const witness = parts.participant(definition.witness.serverId);
  requireThere(run, [witness, ...nodes]);
  // Until the witness votes, the nodes alone must have the majority of all votes.
  const present = nodes.map(({ name }) => name);
  const needed = hasQuorum(definition, present) ? present : definition.nodes.map(({ name }) => name);
  await run.step(phrase("step.wait-online"), { section }, () =>
    run.task(on, "cluster.wait-online", { nodes: needed, seconds: 5 }, 15),
  );
  const install = (server: Participant, name: (typeof witnessPackageNames)["node" | "witness"]) =>
    run.step(phrase("step.install-packages", { node: server.name }), { node: server.name, section }, () =>
      installOnServer(run, server, [name]),
    );
  await settleAll([
    install(witness, witnessPackageNames.witness),
    ...nodes.map((node) => install(node, witnessPackageNames.node)),
  ]);
  const undo = phrase("section.undo");
  const rollback = new Rollback();
  // While Corosync may count the witness's vote, a node that has lost its partner needs it for quorum.
  let mayVote = mayStillVote;
  try {
    rollback.add(() =>
      mayVote ? warnLeftRunning(run, witness, undo) : retire(run, { clusterId, definition }, parts, undo),
    );
    const { authority } = await run.step(
      phrase("step.witness-serve", { node: witness.name }),
      { node: witness.name, section },
      () => run.task(witness, "witness.serve", { seconds: SECONDS }),
    );
    rollback.add(async () => mayVote || disconnect(run, nodes, undo));
    const clusterName = engineNameOf(definition);
    const certificates = new Map<string, string>();
    // One after the other: the witness's tool keeps the last certificate it signed under the cluster's name.
    for (const node of nodes)
      certificates.set(
        node.serverId,
        await run.step(phrase("step.witness-key", { node: node.name }), { node: node.name, section }, () =>
          keyFor(run, clusterName, authority, node, witness),
        ),
      );
    mayVote = true;
    rollback.add(async () => {
      await distributeConf(run, nodes, withoutWitness(definition), clusterName, on, undo);
      mayVote = false;
    });
    await distributeConf(run, nodes, definition, replaces, on, section);
    await settleAll(
      nodes.map((node) =>
        run.step(phrase("step.witness-connect", { node: node.name }), { node: node.name, section }, () =>
          connect(run, node, certificates.get(node.serverId) ?? null),
        ),
      ),
    );
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}

const warnLeftRunning = (run: OperationRun, { name: node }: Participant, section: Phrase) =>
  run.check(phrase("step.witness-retire", { node }), { node, section }, async () => ({
    state: "warning",
    finding: phrase("witness.left-running"),
    why: phrase("witness.left-running.why"),
    remedy: phrase("witness.left-running.remedy", { node }),
  }));

/** Connects a new node, whose corosync.conf already names the witness. */
export async function connectToWitness(
  run: OperationRun,
  definition: Definition,
  node: Participant,
  parts: Parts,
): Promise<void> {
  const { witness: decided } = definition;
  if (!decided) return;
  const witness = parts.participant(decided.serverId);
  const about = { node: node.name, section: phrase("section.witness") };
  await run.step(phrase("step.witness-connect", { node: node.name }), about, async () => {
    const { authority } = await run.task(witness, "witness.serve", { seconds: SECONDS });
    await connect(run, node, await keyFor(run, engineNameOf(definition), authority, node, witness));
  });
}

/** Connects nodes whose configuration names the witness again; they kept their keys. */
export const connect = (run: OperationRun, node: Participant, certificate: string | null = null) =>
  run.task(node, "witness.connect", { certificate, seconds: SECONDS }, SECONDS + 15);

async function keyFor(
  run: OperationRun,
  clusterName: string,
  authority: string,
  node: Participant,
  witness: Participant,
): Promise<string> {
  const { request } = await run.task(
    node,
    "witness.request-certificate",
    { clusterName, authority },
    UNIT_RELOAD_SECONDS + 60,
  );
  const input = { clusterName, serverId: node.serverId, request };
  return (await run.task(witness, "witness.sign-certificate", input)).certificate;
}

/** A new number of nodes or another name: the witness leaves before, and votes among what there is then. */
export async function attachAgain(
  run: OperationRun,
  definition: Definition,
  cluster: OnCluster,
  parts: Parts,
): Promise<Definition> {
  if (!definition.witness) return definition;
  const without = withoutWitness(definition);
  let kept = definition;
  await attachWitness(run, definition, cluster, parts).catch(async (thrown) => {
    kept = without;
    await warnLeftOut(run, thrown, {
      why: phrase("witness.left-out.why"),
      remedy: phrase("witness.left-out.remedy"),
    });
  });
  return afterCompiling(kept);
}

/** After a failed change. Its own failure is a warning, so that the first one stays the operation's error. */
export async function restoreWitness(
  run: OperationRun,
  definition: Definition,
  cluster: OnCluster,
  parts: Parts,
): Promise<void> {
  await attachWitness(run, definition, cluster, parts, { mayStillVote: true }).catch((thrown) =>
    warnLeftOut(run, thrown, { remedy: phrase("witness.not-restored.remedy") }),
  );
}

const warnLeftOut = (run: OperationRun, thrown: Error, advice: { why?: Phrase; remedy: Phrase }) =>
  run.check(phrase("step.witness-again"), { section: phrase("section.witness") }, async () => ({
    state: "warning",
    finding: phrase("witness.left-out", { reason: thrown.message }),
    ...advice,
  }));

/** A witness that leaves for a change returns only with the help of its agent. */
export function requireWitnessAgent(run: OperationRun, { witness }: Definition, parts: Parts): void {
  if (witness) requireThere(run, [parts.participant(witness.serverId)]);
}

function requireThere(run: OperationRun, servers: Participant[]): void {
  const away = servers.filter((server) => !run.isConnected(server)).map(({ name }) => name);
  if (away.length === 0) return;
  throw problemError({ code: "witness.agents-missing", params: { servers: away.join(", ") } });
}
