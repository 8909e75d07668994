import { groupsOf } from "@/compiler/editing/cluster-objects";
import { TARGET_AGENT } from "@/features/storage/iscsi-target/protocol";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import type { FeatureLifecycle } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

const ON_NO_NODE =
  "Its resource agent removes the target when it stops, and the LUN is a file on the group's disk.";

export const targetLifecycle: FeatureLifecycle = {
  addNode: (run, _parts, { after, node }) => checkServer(run, after, node),
  replaceServer: async (run, _parts, { after, node, isNewMachine }) =>
    isNewMachine ? checkServer(run, after, node) : undefined,
  evictNode: { nothing: ON_NO_NODE },
  cleanEvictedServer: { nothing: ON_NO_NODE },
  changeAddresses: { nothing: "A target listens at its group's address, not at those of the nodes." },
  maintenance: { nothing: "The kernel serves the target without Pacemaker's monitors." },
  destroy: { nothing: ON_NO_NODE },
  release: { nothing: "The agent's package, which has the resource agent, stays installed." },
  restoreApplication: { nothing: ON_NO_NODE },
  deleteApplication: { nothing: ON_NO_NODE },
};

/** A server that cannot be a target can still run other groups, so this only warns. */
async function checkServer(run: OperationRun, definition: Definition, node: Participant): Promise<undefined> {
  const targets = groupsOf(definition).flatMap(({ resources }) =>
    resources.filter(({ type }) => type === TARGET_AGENT),
  );
  for (const address of targets.flatMap(({ parameters }) => parameters.address ?? []))
    await run.check(phrase("step.check-target", { node: node.name }), { node: node.name }, () =>
      run.task(node, "iscsi-target.check", { address }, 90).then(
        () => ({ state: "succeeded", finding: null }),
        (thrown) => {
          const { code, params, message: fallback } = toProblem(thrown);
          return { state: "warning", finding: { code, params, fallback } };
        },
      ),
    );
  return undefined;
}
