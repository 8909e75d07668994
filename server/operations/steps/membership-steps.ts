import { compile } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { forgetNode } from "@/server/operations/steps/forget-node";

export const away = (run: OperationRun, nodes: Participant[]) =>
  nodes.filter((node) => !run.isConnected(node));

/** A stopped node leaves: the others get the membership without it, forget it, and what refers to it goes. */
export async function dismiss(
  run: OperationRun,
  without: StoredDefinition,
  rest: Participant[],
  on: Participant,
  name: string,
): Promise<void> {
  await distributeMembers(run, without.definition, rest, on, null);
  await forgetNode(run, rest, name);
  await applyDefinition(run, on, without.definition, without);
}

/** The new corosync.conf on every present node (and the added one), then everyone rereads it. */
export async function distributeMembers(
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

export async function applyDefinition(
  run: OperationRun,
  on: Participant,
  definition: Definition,
  { secrets }: Pick<StoredDefinition, "secrets">,
): Promise<void> {
  await run.step(phrase("step.apply-configuration"), { node: on.name }, () =>
    run.task(on, "cib.apply", { configuration: compile(definition, secrets).configuration, guard: null }),
  );
}
