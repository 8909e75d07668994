import { poll } from "@/common/poll";
import { phrase, problemError } from "@/protocol/phrase";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

const REPORTED_WITHIN_S = 30;
const LOOK_EVERY_MS = 50;

/**
 * Waits until the console's own state shows the nodes as Up. A task sees a change one reading earlier than the agents'
 * reports, so the operation would otherwise end before the screen shows its result.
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
