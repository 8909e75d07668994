import { requireSafe } from "@/compiler/safety/check-safety";
import { groupOf, withReplicatedDisk } from "@/features/replicated-disks/compiler/with-replicated-disk";
import { objectsOf } from "@/features/replicated-disks/model/disk-objects";
import { type Copy, newDiskPackages } from "@/features/replicated-disks/protocol-new-disk";
import { FOLLOWS_SINCE } from "@/protocol/agent-protocol";
import type { Definition } from "@/protocol/definition";
import { isUniqueName, pathOfDisk } from "@/protocol/disk-names";
import { fileSystemPackages } from "@/protocol/file-system";
import type { HostReport } from "@/protocol/host-report";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import type { FeatureOperationParts } from "@/server/feature-parts";
import { requireFencingForNewDisk } from "@/server/operations/checks/require-fenced-disks";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { settleAll } from "@/server/operations/engine/settle-all";
import { requireNode } from "@/server/operations/executors/node-operations";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireFreeNames } from "@/server/operations/steps/member-steps";
import { installOn } from "@/server/operations/steps/on-all-nodes";
import { waitOnline } from "@/server/operations/steps/wait-resources";

type Request = RequestOf<"replicated-disk.create">;
/** A copy, with the node that has it. */
type NodeCopy = Copy & { node: Participant };

const LAST_MINOR = 255;
const FIRST_PORT = 7789;
/** Disks whose sizes differ by more are probably not those that were meant. */
const LARGEST_DIFFERENCE = 0.01;
const CONNECTED_WITHIN_S = 30;

export const newDiskOperations = ({
  clusters,
}: Pick<FeatureOperationParts, "clusters">): Pick<OperationKinds, "replicated-disk.create"> => ({
  "replicated-disk.create": {
    subject: ({ name }) => name,
    execute: (run, request, parts) =>
      createDisk(run, request, parts, (serverId) => clusters.report(serverId).host),
  },
});

async function createDisk(
  run: OperationRun,
  request: Request,
  parts: ExecutorParts,
  reportOf: (serverId: string) => HostReport | null,
): Promise<void> {
  const { clusterId, name: group, mountPoint, source, owner } = request;
  const fileSystem = source ? "ext4" : request.fileSystem;
  const { definition } = await parts.definitions.load(clusterId);
  requireFreeNames(definition, [group, ...Object.values(objectsOf(group))]);
  for (const node of [source, owner]) if (node) requireNode(definition, node);
  requireFencingForNewDisk(definition);
  const copies = copiesOf(request, definition, parts);
  requireDifferentDisks(copies, reportOf);
  // DRBD's device number is not known yet, so any free one stands in.
  requireSafe(
    definition,
    withReplicatedDisk(definition, { group, minor: LAST_MINOR, mountPoint, fileSystem, owner }),
  );
  // The handler of an older agent would bar both nodes at the first failure.
  const misnamed = copies.find(
    ({ node, hostname }) => node.name !== hostname && run.isOlderThan(node, FOLLOWS_SINCE),
  );
  if (misnamed) throw problemError({ code: "disk.agent-too-old", params: { node: misnamed.node.name } });
  await installOn(
    run,
    copies.map(({ node }) => node),
    [...newDiskPackages, fileSystemPackages[fileSystem]],
  );
  const { minor, port } = await checkDisks(run, { ...request, fileSystem }, copies);
  const described = copies.map(({ hostname, device, address }) => ({ hostname, device, address }));

  const rollback = new Rollback();
  try {
    await onEach(copies, ({ node, device }) => {
      const hasData = node.name === source;
      rollback.add(() =>
        hasData
          ? run.task(node, "drbd.release-copy", { drbd: group }, 90)
          : run.task(node, "drbd.remove-copy", { drbd: group, device }, 90),
      );
      const title = phrase("step.make-copy", { device, node: node.name });
      return run.step(title, { node: node.name }, () =>
        run.task(
          node,
          "drbd.make-copy",
          { drbd: group, minor, port, copies: described, hasData },
          hasData ? 1800 : 130,
        ),
      );
    });
    const first = copies.find(({ node }) => node.name === source) ?? copies[0];
    if (first)
      await run.step(
        phrase(source ? "step.copy-existing" : "step.format-disk", { disk: group }),
        { node: first.node.name },
        () =>
          run.task(
            first.node,
            "drbd.format",
            { drbd: group, seconds: CONNECTED_WITHIN_S, fileSystem, hasData: first.node.name === source },
            600,
          ),
      );
    await onEach(copies, ({ node }) => run.task(node, "drbd.hand-over", { drbd: group, mountPoint }, 90));
    const disk = { group, minor, mountPoint, fileSystem, owner };
    const { stored, on } = await changeDefinition(
      ...([
        run,
        parts,
        clusterId,
        revisionReason("revised.replicated-disk-created", { name: group }),
      ] as const),
      (before) => withReplicatedDisk(before, disk),
    );
    rollback.clear();
    const resources = groupOf(disk).resources.map(({ name }) => name);
    await waitOnline(run, on, resources, { name: group, stored, stateOf: parts.stateOf });
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}

/** @throws ProblemError `disk.two-nodes` | `disk.one-per-node` | `disk.no-address` */
function copiesOf(
  { disks, network: networkName }: Request,
  definition: Definition,
  parts: ExecutorParts,
): NodeCopy[] {
  if (definition.nodes.length !== disks.length) throw problemError({ code: "disk.two-nodes" });
  if (new Set(disks.map(({ node }) => node)).size < disks.length)
    throw problemError({ code: "disk.one-per-node" });
  const network = definition.networks.find((each) => each.name === networkName);
  return disks.map(({ node: nodeName, device }) => {
    const node = requireNode(definition, nodeName);
    const address = network?.interfaces.find((each) => each.node === nodeName)?.address;
    if (!address)
      throw problemError({ code: "disk.no-address", params: { node: nodeName, network: networkName } });
    return { node, device, address, hostname: parts.hostnameOf(node.serverId) };
  });
}

/** One disk that both nodes see has no second copy. */
export function requireDifferentDisks(
  copies: readonly Pick<NodeCopy, "node" | "device">[],
  reportOf: (serverId: string) => HostReport | null,
) {
  const [first, second] = copies.map(({ node, device }) => {
    const disks = reportOf(node.serverId)?.disks ?? [];
    const disk = disks.find(
      ({ path, ids }) => path === device || ids?.some((id) => pathOfDisk(id) === device),
    );
    return disk?.ids?.filter(isUniqueName) ?? [];
  });
  const shared = first?.find((id) => second?.includes(id));
  if (shared) throw problemError({ code: "disk.same-disk", params: { device: pathOfDisk(shared) } });
}

/** Checks both disks, and answers a device number and a port that are free on both nodes. */
async function checkDisks(
  run: OperationRun,
  { name: group, mountPoint, fileSystem, source }: Request,
  copies: readonly NodeCopy[],
) {
  const found: { bytes: number; minors: number[]; ports: number[] }[] = [];
  await onEach(copies, ({ node, device }, i) =>
    run.step(phrase("step.check-disk", { device, node: node.name }), { node: node.name }, async () => {
      found[i] = await run.task(node, "drbd.check-disk", {
        drbd: group,
        device,
        mountPoint,
        fileSystem,
        hasData: node.name === source,
      });
    }),
  );
  const sizes = found.map(({ bytes }) => bytes);
  const [smallest, largest] = [Math.min(...sizes), Math.max(...sizes)];
  // The replicated disk is as large as the smaller one, which must not cut off existing data.
  const needed =
    sizes[copies.findIndex(({ node }) => node.name === source)] ?? largest * (1 - LARGEST_DIFFERENCE);
  if (smallest < needed) {
    const megabytes = (i: number) => Math.round((sizes[i] ?? 0) / 1024 ** 2);
    const [one = "", other = ""] = copies.map(({ node }) => node.name);
    throw problemError({
      code: "disk.sizes-differ",
      params: { one, other, oneMegabytes: megabytes(0), otherMegabytes: megabytes(1) },
    });
  }
  return {
    minor: firstFree(
      0,
      found.flatMap(({ minors }) => minors),
    ),
    port: firstFree(
      FIRST_PORT,
      found.flatMap(({ ports }) => ports),
    ),
  };
}

function firstFree(from: number, used: readonly number[]): number {
  return used.includes(from) ? firstFree(from + 1, used) : from;
}

const onEach = <T>(items: readonly T[], work: (item: T, index: number) => Promise<unknown>) =>
  settleAll(items.map(work));
