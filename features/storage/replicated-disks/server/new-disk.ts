import { randomUUID } from "node:crypto";
import type { RequireUnusedDisks } from "@/features/storage/disks/server/require-unused-disks";
import {
  groupOf,
  type NewDisk,
  withReplicatedDisk,
} from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { needsEncryption } from "@/features/storage/replicated-disks/protocol";
import { newDiskPackages } from "@/features/storage/replicated-disks/protocol-new-disk";
import {
  type CheckedCopy,
  checkDisks,
  checkFields,
  checkRequest,
  requireDifferentDisks,
} from "@/features/storage/replicated-disks/server/check-new-disk";
import { makeSpace, SPACE_TASK_S } from "@/features/storage/replicated-disks/server/new-space";
import { newSecret, prepareEncryption } from "@/features/storage/replicated-disks/server/peer-secret";
import {
  findHandedOver,
  undoCopy,
  undoEarlierAttempt,
} from "@/features/storage/replicated-disks/server/resume-new-disk";
import { fileSystemPackages } from "@/protocol/file-system";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { installOn } from "@/server/operations/steps/on-all-nodes";
import { waitOnline } from "@/server/operations/steps/wait-resources";

type Request = RequestOf<"replicated-disk.create">;

const FIRST_PORT = 7789;
const CONNECTED_WITHIN_S = 30;
const cancelled = { leaves: "cancelled.new-disk" } as const;

export const newDiskOperations = (
  { clusters }: Pick<FeatureOperationParts, "clusters">,
  requireUnused: RequireUnusedDisks,
): Pick<OperationKinds, "replicated-disk.create"> => ({
  "replicated-disk.create": {
    subject: ({ name }) => name,
    isResumable: true,
    check: checkFields,
    async execute(run, given, parts) {
      const { networks } = (await parts.definitions.load(given.clusterId)).definition;
      const { encrypt = needsEncryption(networks.find(({ name }) => name === given.network)) } = given;
      const request: Request = { ...given, encrypt, ...(given.source && { fileSystem: "ext4" }) };
      const wanted = await run.once("request", () => checkRequest(request, parts));
      const check = async (copies: typeof wanted) => {
        const checked = await checkDisks(run, request, copies);
        requireDifferentDisks(checked, (serverId) => clusters.report(serverId).host);
        const disks = checked
          .filter(({ space }) => !space)
          .map(({ node, device, path, hasData }) => ({
            node: node.name,
            device: path ?? device,
            hasData,
          }));
        await requireUnused(run, parts, request.clusterId, disks);
        return checked;
      };
      let copies = await run.once("disks", async () => {
        const nodes = wanted.map(({ node }) => node);
        await installOn(run, nodes, [...newDiskPackages, fileSystemPackages[request.fileSystem]]);
        if (encrypt) await prepareEncryption(run, nodes);
        for (const { node, space } of wanted) if (space) await undoEarlierAttempt(run, node, request.name);
        return check(wanted);
      });
      const source = copies.find(({ hasData }) => hasData);
      if (source)
        copies = await run.once("shrunk", async () => {
          await shrink(run, source);
          // Hours may have passed.
          return check(copies);
        });
      const { clusterId, name: group, mountPoint, fileSystem, owner, failoverLimit } = request;
      const minor = firstFree(
        0,
        copies.flatMap(({ minors }) => minors),
      );
      const disk = { group, minor, mountPoint, fileSystem, owner, failoverLimit };
      const attempt = randomUUID();
      const isResumed = (await run.once("set-up", async () => attempt)) !== attempt;
      // Only a person may undo what was written to an existing disk.
      if (isResumed && copies.some(({ space }) => !space))
        throw problemError({ code: "disk.set-up-interrupted", params: { disk: group } });
      const handedOver = isResumed ? await findHandedOver(run, parts, clusterId, disk) : null;
      if (!handedOver) {
        if (isResumed)
          for (const { node, device } of copies) await undoCopy(run, node, { drbd: group, device });
        run.mayEnd(cancelled);
      }
      await run.complete(async () => {
        const { stored, on } = handedOver ?? (await createDisk(run, request, parts, copies, disk));
        const resources = groupOf(disk).resources.map(({ name }) => name);
        await waitOnline(run, on, resources, { name: group, stored, stateOf: parts.stateOf });
      });
    },
  },
});

const shrink = (run: OperationRun, { node, device, uuid = "" }: CheckedCopy) =>
  run.step(phrase("step.shrink", { device, node: node.name }), { node: node.name }, async () => {
    const { damage } = await run.job(node, "drbd.shrink", { device, uuid }, { cancelled });
    if (damage) throw problemError({ code: "disk.shrink-interrupted", params: { device, ...damage } });
  });

async function createDisk(
  run: OperationRun,
  request: Request,
  parts: ExecutorParts,
  copies: readonly CheckedCopy[],
  disk: NewDisk,
): ReturnType<typeof changeDefinition> {
  const { clusterId, name: group, mountPoint, fileSystem, source } = request;
  const { minor } = disk;
  if (copies.some(({ version }) => version === 9))
    await run.check(phrase("step.check-replicated-disk", { disk: group }), {}, async () => ({
      state: "warning",
      finding: phrase("finding.drbd-untested"),
    }));
  const port = firstFree(
    FIRST_PORT,
    copies.flatMap(({ ports }) => ports),
  );
  const secret = newSecret();
  const key = request.encrypt ? newSecret() : undefined;
  const described = copies.map(({ hostname, device, address }) => ({ hostname, device, address }));

  const rollback = new Rollback();
  try {
    // In turn: if two nodes have one disk without a unique name, the second then finds it used.
    for (const { node, device, hasData, space, sectorBytes } of copies) {
      rollback.add(() =>
        hasData
          ? run.task(node, "drbd.release-copy", { drbd: group }, 90)
          : run.task(node, "drbd.remove-copy", { drbd: group, device }, SPACE_TASK_S),
      );
      const peers = copies.map((copy) => copy.node).filter((other) => other !== node);
      if (space) await makeSpace(run, node, peers, { drbd: group, ...space, sectorBytes, isSetUp: true });
      const title = phrase("step.make-copy", { device, node: node.name });
      await run.step(title, { node: node.name }, () =>
        run.task(
          node,
          "drbd.make-copy",
          { drbd: group, minor, port, copies: described, hasData, secret, key },
          260,
        ),
      );
    }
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
    // If both nodes disconnect at once, DRBD can mark a good copy as outdated.
    for (const { node } of copies) await run.task(node, "drbd.hand-over", { drbd: group, mountPoint }, 90);
    const reason = revisionReason("revised.replicated-disk-created", { name: group });
    return await changeDefinition(run, parts, clusterId, reason, (before) =>
      withReplicatedDisk(before, disk),
    );
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
}

function firstFree(from: number, used: readonly number[]): number {
  return used.includes(from) ? firstFree(from + 1, used) : from;
}
