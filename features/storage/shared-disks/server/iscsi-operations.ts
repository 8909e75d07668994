import { portalText } from "@/features/storage/shared-disks/model/portal-text";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { installOn, requireAllNodes } from "@/server/operations/steps/on-all-nodes";

const TASK_S = 240;

export const iscsiOperations = ({
  hub,
}: Pick<FeatureOperationParts, "hub">): Pick<OperationKinds, "iscsi.connect" | "iscsi.disconnect"> => ({
  "iscsi.connect": {
    subject: ({ target, address }) => target ?? address,
    async execute(run, request, { definitions }) {
      const { clusterId, address, secondAddress, port, secrets } = request;
      const portals = [...new Set([address, secondAddress ?? address])].map((each) => ({
        address: each,
        port,
      }));
      const isMultipath = portals.length > 1;
      const nodes = requireAllNodes(hub, (await definitions.load(clusterId)).definition);
      await installOn(run, nodes, [
        "open-iscsi",
        "psmisc",
        ...(isMultipath ? (["multipath-tools"] as const) : []),
      ]);
      const initiators = await run.step(phrase("step.start-initiators"), {}, () =>
        startInitiators(run, nodes),
      );
      const target = await run.step(phrase("step.find-target", { portal: portalText(request) }), {}, () =>
        findTarget(run, nodes[0], request, initiators),
      );
      const rollback = new Rollback();
      try {
        for (const node of nodes) {
          const { isNew } = await run.step(
            phrase("step.iscsi-log-in", { target, node: node.name }),
            { node: node.name },
            () => run.task(node, "iscsi.log-in", { portals, target, chap: secrets.chap ?? null }, TASK_S),
          );
          if (isNew) rollback.add(() => run.task(node, "iscsi.log-out", { target }, TASK_S));
          if (isMultipath)
            await run.step(phrase("step.join-paths", { node: node.name }), { node: node.name }, () =>
              run.task(node, "iscsi.join-paths", { target }, TASK_S),
            );
        }
      } catch (thrown) {
        throw await rollback.after(thrown);
      }
    },
  },
  "iscsi.disconnect": {
    subject: ({ target }) => target,
    async execute(run, { clusterId, target }, { definitions }) {
      const nodes = requireAllNodes(hub, (await definitions.load(clusterId)).definition);
      for (const node of nodes) await run.task(node, "iscsi.check-unused", { target }, TASK_S);
      for (const node of nodes)
        await run.step(phrase("step.iscsi-log-out", { target, node: node.name }), { node: node.name }, () =>
          run.task(node, "iscsi.log-out", { target }, TASK_S),
        );
    },
  },
});

/** Returns their names. Cloned servers have the same name, and would end each other's sessions. */
async function startInitiators(run: OperationRun, nodes: readonly Participant[]): Promise<string[]> {
  const owners = new Map<string, string>();
  for (const node of nodes) {
    const { initiator } = await run.task(node, "iscsi.start", {}, TASK_S);
    const one = owners.get(initiator);
    if (one)
      throw problemError({ code: "iscsi.same-initiator", params: { one, other: node.name, initiator } });
    owners.set(initiator, node.name);
  }
  return [...owners.keys()];
}

/** Also asks the portal for a named target: a login to a wrong address takes two minutes to fail. */
async function findTarget(
  run: OperationRun,
  node: Participant,
  { address, secondAddress, port, target }: RequestOf<"iscsi.connect">,
  initiators: readonly string[],
): Promise<string> {
  const { targets } = await run.task(node, "iscsi.discover", { address, port });
  if (secondAddress) await run.task(node, "iscsi.discover", { address: secondAddress, port });
  if (target) return target;
  const portal = portalText({ address, port });
  if (!targets[0])
    throw problemError({ code: "iscsi.no-target", params: { portal, initiators: initiators.join(", ") } });
  if (targets.length > 1)
    throw problemError({ code: "iscsi.several-targets", params: { portal, targets: targets.join(", ") } });
  return targets[0];
}
