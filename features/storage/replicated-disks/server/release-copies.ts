import type { DrbdResource } from "@/features/storage/replicated-disks/model/drbd-resources";
import { inspectOn } from "@/features/storage/replicated-disks/server/inspect-copies";
import { mountsOf } from "@/features/storage/replicated-disks/server/rollback-sources";
import { isUpToDate } from "@/protocol/application";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import { type ClusterParts, participantsOf } from "@/server/operations/engine/commander";
import type { Afterwards } from "@/server/operations/engine/lifecycle";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";

const TASK_S = 130;

/**
 * Ends a disk that the console made. A complete, current copy becomes an ordinary disk. Every other copy keeps DRBD's signature,
 * so that nobody mounts it or takes it over by mistake. The standings are read now, while DRBD still runs.
 */
export async function prepareRelease(
  run: OperationRun,
  { stateOf }: ClusterParts,
  { clusterId, before }: { clusterId: string; before: Definition },
  resource: DrbdResource,
  purpose: "keep" | "erase" | "destroy",
): Promise<Afterwards | undefined> {
  const { name: disk, drbd } = resource;
  const standings = Object.values(stateOf(clusterId)?.applications ?? {})
    .flatMap(({ dataSets }) => dataSets)
    .filter((each) => each.kind === "replicated-disk" && each.resource === disk)
    .flatMap(({ copies }) => copies);
  const standingsOn = (node: string) => standings.filter(({ place }) => place === node);
  const mounts = mountsOf(before, disk).filter(
    (name) => stateOf(clusterId)?.resources[name]?.state !== "online",
  );
  const isHalfRestored = (stateOf(clusterId)?.snapshotDisks ?? [])
    .flatMap(({ resource, stores }) => (mounts.includes(resource) ? stores : []))
    .some(({ node, rollback }) => rollback && standingsOn(node).some(isUpToDate));
  const isWhole = !isHalfRestored && !standings.some(({ isRollbackSource }) => isRollbackSource);
  const nodes = participantsOf(before);
  const present = nodes.filter((node) => run.isConnected(node));
  const away = nodes.filter(
    (node) => !present.includes(node) && standingsOn(node.name)[0]?.standing !== "absent",
  );
  const copies = (await inspectOn(run, present, resource)).map(({ node, device }) => {
    const own = standingsOn(node.name);
    const isGood = isWhole && own.length > 0 && own.every(isUpToDate);
    const data = purpose === "erase" ? ("erase" as const) : isGood ? undefined : ("old" as const);
    return { node, device, data };
  });
  if (copies.length === 0) return undefined;
  if (purpose === "erase" && away[0])
    throw problemError({ code: "disk.node-away", params: { node: away[0].name } });

  return async () => {
    // If one copy is still in use, the other must not be erased or released either.
    await settleAll(
      copies.map(({ node }) =>
        run.step(phrase("step.stop-copy", { disk, node: node.name }), { node: node.name }, () =>
          run.task(node, "drbd.stop-copy", { drbd }, TASK_S),
        ),
      ),
    );
    await settleAll(
      copies.map(async ({ node, device, data }) => {
        const params = { disk, node: node.name, device };
        await run.step(phrase("step.release-copy", params), { node: node.name }, () =>
          run.task(node, "drbd.release-copy", { drbd, data, device }, TASK_S),
        );
        const title = phrase(`step.copy-${data ?? "good"}`, params);
        await run.check(title, { node: node.name }, async () => ({
          state: data === "old" ? "warning" : "succeeded",
          finding: data === "old" ? phrase("finding.copy-old", params) : null,
        }));
      }),
    );
    for (const { name: node } of away)
      await run.check(phrase("step.release-copy", { disk, node }), { node }, async () => ({
        state: "warning",
        finding: phrase("finding.copy-away", { node }),
      }));
  };
}
