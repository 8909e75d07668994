import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { prepareApplications } from "@/server/applications/lifecycle-steps";
import { participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { retire } from "@/server/operations/steps/release-witness";
import { announceCleanUp, type RevokingParts, revokeServers } from "@/server/operations/steps/revoke-servers";
import { stopPacemakerFirst } from "@/server/operations/steps/stop-pacemaker-first";
import { stopWriters } from "@/server/operations/steps/stop-writers";

/** Pacemaker ends only after its resources have stopped. As long as for Stop Cluster. */
const STOP_SECONDS = 300;
/** The applications remove their files and accounts afterwards. */
const TASK_SECONDS = STOP_SECONDS + 120;

/** The steps are shown as a rollback, or as the requested clean-up. */
const purposes = {
  undo: { step: "step.remove-configuration", section: "section.undo" },
  "clean-up": { step: "step.clean-up", section: "section.clean-up" },
} as const;

/**
 * Takes a cluster's configuration off servers, all at once; each has its own step.
 * @throws ProblemError `cluster.not-removed` naming the servers that still have it
 */
export async function removeFromServers(
  run: OperationRun,
  definition: Definition,
  nodes: Participant[],
  purpose: keyof typeof purposes,
  /** false: the server has another cluster, which stays. */
  isOurs: (node: Participant) => Promise<boolean> = async () => true,
): Promise<void> {
  const { step, section } = purposes[purpose];
  const clusterName = engineNameOf(definition);
  const outcomes = await Promise.allSettled(
    nodes.map((node) =>
      run.step(phrase(step, { node: node.name }), { node: node.name, section: phrase(section) }, async () => {
        if (await isOurs(node))
          await run.task(node, "cluster.remove", { clusterName, seconds: STOP_SECONDS }, TASK_SECONDS);
      }),
    ),
  );
  const left = nodes.filter((_, index) => outcomes[index]?.status === "rejected").map(({ name }) => name);
  if (left.length === 0) return;
  throw problemError({
    code: "cluster.not-removed",
    params: { nodes: left.join(", "), cluster: definition.name },
  });
}

/** cluster.destroy: every group stops, every server forgets the cluster, then the console does. */
export async function destroyCluster(
  run: OperationRun,
  request: RequestOf<"cluster.destroy">,
  parts: RevokingParts,
): Promise<void> {
  const stored = await parts.definitions.load(request.clusterId);
  const { definition, clusterId } = stored;
  requireConfirmed(definition.name, request.confirmName);
  const nodes = participantsOf(definition);
  const there = nodes.filter((node) => run.isConnected(node));
  // Such a node is not gone: it would go on serving.
  const other = nodes.find((node) => run.isReachable(node) && !there.includes(node));
  if (other) throw problemError({ code: "agent.not-understood", params: { server: other.name } });
  const afterwards = [await prepareApplications(run, parts, "destroy", { clusterId, before: definition })];
  for (const { beforeDestroy } of parts.nodeSettings)
    if (beforeDestroy) afterwards.push(await beforeDestroy(run, definition, there));
  // A server that is gone must not keep a cluster in the console for ever.
  const left = nodes.filter((node) => !there.includes(node));
  await revokeServers(run, parts, stored, left);
  await stopWriters(run, parts, stored);
  await stopPacemakerFirst(run, parts, definition, there, STOP_SECONDS);
  await removeFromServers(run, definition, there, "clean-up");
  for (const finish of afterwards) await finish();
  await retire(run, stored, parts, phrase("section.clean-up"));
  await announceCleanUp(run, left);
  await parts.definitions.remove(clusterId);
}

/** @throws ProblemError `name.not-confirmed` */
export function requireConfirmed(name: string, typed: string): void {
  if (typed !== name) throw notConfirmed(name);
}

const notConfirmed = (name: string) => problemError({ code: "name.not-confirmed", params: { name } });
