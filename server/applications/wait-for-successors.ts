import { poll } from "@/common/poll";
import { isUpToDate } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";

const SECONDS = 90;

/**
 * Waits until other nodes serve the applications with data that ran on a drained node. Its standby may have lost the right to
 * take over since the guard looked. @throws ProblemError `application.not-taken-over`
 */
export async function waitForSuccessors(
  before: ClusterState | null,
  node: string,
  stateNow: () => ClusterState | null,
  seconds = SECONDS,
): Promise<void> {
  const served = Object.values(before?.applications ?? {}).filter(
    ({ name, dataSets }) => dataSets.length > 0 && before?.groups[name]?.owner === node,
  );
  const deadline = performance.now() + seconds * 1000;
  for (const { name: application } of served) {
    const timing = { withinMs: deadline - performance.now(), everyMs: 250 };
    if (!(await poll(() => isServedElsewhere(stateNow(), application, node), timing)))
      throw problemError({ code: "application.not-taken-over", params: { application, node } });
  }
}

function isServedElsewhere(state: ClusterState | null, name: string, node: string): boolean {
  const owner = state?.groups[name]?.owner;
  if (!owner || owner === node) return false;
  return (state.applications[name]?.dataSets ?? []).every(
    ({ places, copies }) =>
      places !== "nodes" ||
      (copies.some((copy) => copy.place !== node && isUpToDate(copy)) &&
        !copies.some(({ place, isNeeded }) => place === node && isNeeded)),
  );
}
