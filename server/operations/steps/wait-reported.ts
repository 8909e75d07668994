import { poll } from "@/common/poll";
import { phrase, problemError } from "@/protocol/phrase";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

const REPORTED_WITHIN_S = 30;
const LOOK_EVERY_MS = 50;

/**
 * Nothing is shown as done before a report says so: waits until the nodes are Up as the console itself has it. What the
 * engine does is told a reading later than what a task that asks it directly learns.
 * @throws ProblemError `cluster.not-reported`
 */
export async function waitReportedUp(
  run: OperationRun,
  clusterId: string,
  nodes: Participant[],
  parts: Pick<ClusterParts, "nodeState">,
  withinSeconds: number = REPORTED_WITHIN_S,
): Promise<void> {
  await run.step(phrase("step.wait-reported"), {}, async () => {
    const findMissing = () => nodes.find(({ name }) => parts.nodeState(clusterId, name) !== "up");
    if (await poll(() => !findMissing(), { withinMs: withinSeconds * 1000, everyMs: LOOK_EVERY_MS })) return;
    const missing = findMissing();
    if (missing) throw notReported(missing.name, withinSeconds);
  });
}

const notReported = (node: string, seconds: number) =>
  problemError({ code: "cluster.not-reported", params: { node, seconds } });
