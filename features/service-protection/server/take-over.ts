import { protectionsOf } from "@/features/service-protection/compiler/protections";
import { withResources } from "@/features/service-protection/compiler/service-resources";
import type { Planned } from "@/features/service-protection/server/plan-protection";
import { protectionSteps } from "@/features/service-protection/server/protection-steps";
import type { ResourceDefinition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { FOLLOW_SECONDS, followInput } from "@/server/applications/follow-task";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import type { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";

/** Moves the data to its store and the services into the cluster. Clears the rollback once the store may have the newest data. */
export async function takeOver(
  run: OperationRun,
  {
    clusterId,
    address,
    lastCopySeconds,
  }: Pick<RequestOf<"service.protect">, "clusterId" | "address" | "lastCopySeconds">,
  parts: ExecutorParts,
  { plan, service, group, source, standbys, cron, port, newFolder }: Planned,
  rollback: Rollback,
): Promise<void> {
  const steps = protectionSteps(run, parts, { clusterId, group, service });
  const { folder } = steps;
  const others = standbys.map(({ to }) => to);
  const add = (reason: Parameters<typeof steps.change>[0], resources: ResourceDefinition[]) =>
    steps.change(
      reason,
      (before) => withResources(before, group, resources),
      resources.map(({ name }) => name),
    );

  let isHandingOver = false;
  try {
    if (folder) rollback.add(folder.deleteEmptyGroup);
    await (folder ? folder.makeGroup() : steps.moveTo(source));
    rollback.add(async () => {
      const { definition } = await parts.definitions.load(clusterId);
      const begun = protectionsOf(definition).find((each) => each.service.id === service.id);
      if (isHandingOver) await steps.handBack(source);
      if (begun) await steps.end(begun);
      else
        for (const node of [source, ...others])
          await run.task(node, "cluster.follow", followInput(definition, node.name), FOLLOW_SECONDS);
    });
    await settleAll([steps.setMode(source, "own"), ...others.map((node) => steps.setMode(node, "waiting"))]);
    await add("revised.protection-begun", plan.resources.slice(0, 1));
    if (folder) await folder.awaitOwner().then(() => steps.moveTo(source));
    await steps.copy(source, "cluster", lastCopySeconds);
    if (folder && newFolder) {
      await parts.perform("folder", { ...newFolder, clusterId });
      await folder.awaitFirstCopy();
      // That may have taken hours.
      await steps.copy(source, "cluster", lastCopySeconds, "again");
    }
    await run.once("last chance to cancel", async () => run.mayEnd({ leaves: "cancelled.service-runs" }));
    isHandingOver = true;
    const { pauseMs } = await run.step(phrase("step.hand-over"), { node: source.name }, () =>
      run.job(source, "service.hand-over", { service, cron }),
    );
    if (pauseMs !== null)
      await run.step(
        phrase("step.service-paused", { seconds: (pauseMs / 1000).toFixed(1) }),
        {},
        async () => {},
      );
  } catch (thrown) {
    // Unless the node says so, the newest data may be in the store (L3).
    if (isHandingOver && (await steps.read(source).catch(() => null))?.mode !== "own") rollback.clear();
    throw thrown;
  }
  rollback.clear();
  await run.complete(async () => {
    // A crash during the hand-over moves the group.
    await folder?.awaitFetched();
    // A node that is off follows when its agent connects.
    const present = others.filter((node) => run.isConnected(node));
    await settleAll(present.map((node) => steps.setMode(node, "cluster")));
    await add("revised.protection-finished", plan.resources);
    if (address && port) for (const node of present) await connectFrom(run, node, address, port);
  });
  await folder?.awaitCopies();
}

const connectFrom = (run: OperationRun, from: Participant, address: string, port: number) =>
  run.check(phrase("step.connect-as-client", { address, port }), { node: from.name }, async () => {
    const { outcome } = await run.task(from, "firewall.probe", { to: address, port });
    return outcome === "connected"
      ? { state: "succeeded", finding: null }
      : { state: "warning", finding: phrase("protection.not-reached") };
  });
