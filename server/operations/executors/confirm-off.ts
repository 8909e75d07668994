import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { waitsForAll } from "@/protocol/waits-for-all";
import { connectedNodes } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { requireConfirmed } from "@/server/operations/executors/remove-cluster";
import type { StateParts } from "@/server/operations/steps/member-steps";

/**
 * node.confirm-off: another node tells the cluster's fencer that this one is off. Its agent refuses this for a node that is up.
 * A cluster that waits for the node since its start continues without it.
 */
export async function confirmOff(
  run: OperationRun,
  { clusterId, node, confirmName, reason }: RequestOf<"node.confirm-off">,
  parts: StateParts,
): Promise<void> {
  requireConfirmed(node, confirmName);
  const { definition } = await parts.definitions.load(clusterId);
  const others = () => connectedNodes(run, definition).filter(({ name }) => name !== node);
  if (others().length === 0) throw nobodyElse(node);
  const commanding = await parts.commandNode(clusterId, run);
  const state = parts.stateOf(clusterId);
  const through = commanding ?? (waitsForAll(state?.quorum) ? state?.seenBy : null);
  const on = others().find(({ name }) => name === through);
  if (!on) throw nobodyElse(node);
  const told = { node, reason: reason === "" ? "" : `: ${reason}` };
  await run.step(phrase("step.confirm-off", told), { node: on.name }, () =>
    run.task(on, "node.confirm-off", { node, seconds: 30 }, 100),
  );
}

const nobodyElse = (node: string) => problemError({ code: "confirm-off.nobody-else", params: { node } });
