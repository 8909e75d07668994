import { takeOverConf } from "@/compiler/adopt/take-over-conf";
import { compile } from "@/compiler/compile";
import { sameConf } from "@/compiler/corosync-conf/sections";
import { withLiveConfiguration } from "@/compiler/live-configuration";
import { dangersOf } from "@/compiler/safety/check-safety";
import { requireSafePutBack } from "@/compiler/safety/put-back";
import { requireValid } from "@/compiler/validate-definition";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { requireConfWritable } from "@/server/operations/checks/require-supported";
import { tellDangers } from "@/server/operations/checks/tell-dangers";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { applyGuarded } from "@/server/operations/steps/apply-guarded";
import { askServer } from "@/server/operations/steps/ask-server";
import { requireAgents } from "@/server/operations/steps/change-links";
import { planConfRestore } from "@/server/operations/steps/plan-conf-restore";

/** cluster.take-over-changes: what the cluster has now becomes what was decided. Nothing on it is changed. */
export async function takeOverChanges(
  run: OperationRun,
  request: RequestOf<"cluster.take-over-changes">,
  parts: ClusterParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  const on = await commander(run, parts, stored);
  const { xml } = await run.step(phrase("step.read-cib", { node: on.name }), { node: on.name }, () =>
    run.task(on, "cib.read", {}),
  );
  const live = withLiveConfiguration(stored.definition, xml);
  const { secrets } = live;
  const definition = await withLiveConf(run, live.definition);
  requireValid(definition);
  // The cluster already runs with these dangers, so they are warnings and no reason to refuse.
  await tellDangers(run, dangersOf(definition));
  await run.step(phrase("step.store"), {}, () =>
    parts.definitions.save(stored, {
      definition,
      secrets,
      author: run.user,
      reason: revisionReason("revised.took-over"),
    }),
  );
}

/** cluster.put-back: the cluster gets again what was decided. */
export async function putBack(
  run: OperationRun,
  request: RequestOf<"cluster.put-back">,
  parts: ClusterParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  const on = await commander(run, parts, stored);
  const state = parts.stateOf(request.clusterId);
  if (state?.drift?.changes.some(({ element }) => element === "corosync.conf")) requireConfWritable(state);
  const restoreConf = await planConfRestore(run, parts, stored, on);
  const { configuration } = compile(stored.definition, stored.secrets);
  const check = async (): Promise<string> => {
    const { xml, epoch } = await run.task(on, "cib.read", {});
    requireSafePutBack(withLiveConfiguration(stored.definition, xml).definition, stored.definition);
    return epoch;
  };
  await run.step(phrase("step.apply-configuration"), { node: on.name }, async () =>
    applyGuarded(run, on, configuration, await check(), check),
  );
  await restoreConf();
  for (const { restore } of parts.nodeSettings) await restore?.(run, stored.definition);
}

/** With the corosync.conf that all nodes have now, where it is not the decided one. */
async function withLiveConf(run: OperationRun, definition: Definition): Promise<Definition> {
  const nodes = participantsOf(definition);
  const { corosyncConf } = compile(definition, "masked");
  const told = await Promise.all(
    nodes.filter((node) => run.isConnected(node)).map((node) => askServer(run, node)),
  );
  if (told.every((each) => sameConf(each.corosyncConf, corosyncConf))) return definition;
  requireAgents(nodes.filter((node) => !run.isConnected(node)));
  const [first, ...others] = told;
  if (!first) return definition;
  const other = others.find((each) => !sameConf(each.corosyncConf, first.corosyncConf));
  if (other) throw nodesDiffer(first.hostname, other.hostname);
  return takeOverConf(definition, first.corosyncConf, told);
}

const nodesDiffer = (one: string, other: string) =>
  problemError({ code: "conf.nodes-differ", params: { one, other } });
