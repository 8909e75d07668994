import { isDeepStrictEqual } from "node:util";
import { problemsOf, requireNone } from "@/compiler/field-problems";
import type { RequireUnusedDisks } from "@/features/storage/disks/server/require-unused-disks";
import type { upkeepOperations as entries } from "@/features/storage/replicated-disks/protocol-upkeep";
import { checkResource } from "@/features/storage/replicated-disks/server/data-operations";
import { growDisk } from "@/features/storage/replicated-disks/server/grow-disk";
import { inspectCopies, ownerOf } from "@/features/storage/replicated-disks/server/inspect-copies";
import { renewSecret, setEncryption } from "@/features/storage/replicated-disks/server/peer-secret";
import { replaceDisk } from "@/features/storage/replicated-disks/server/replace-disk";
import type { TypeOf } from "@/protocol/operation-entry";
import { phrase, problemError } from "@/protocol/phrase";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import { Rollback } from "@/server/operations/engine/rollback";

const TASK_S = 200;

/** Operations that maintain a replicated disk while it is in use. */
export const upkeepOperations = (
  { clusters }: Pick<FeatureOperationParts, "clusters">,
  requireUnused: RequireUnusedDisks,
): Pick<OperationKinds, TypeOf<typeof entries>> => ({
  "replicated-disk.configure": {
    check: checkResource,
    async execute(run, request, parts) {
      const { drbd, copies } = await inspectCopies(run, request, parts);
      const { fastResync = copies.every(({ settings }) => settings.fastResync), ...others } =
        request.settings;
      // The nodes report the setting only while it is on.
      const wanted = { ...others, ...(fastResync && { fastResync }) };
      const { encrypt = copies.some(({ isEncrypted }) => isEncrypted), newSecret } = request;
      const setsKey =
        (encrypt && newSecret) || copies.some(({ isEncrypted = false }) => isEncrypted !== encrypt);
      if (setsKey) await setEncryption(run, drbd, copies, encrypt);
      if (newSecret) await renewSecret(run, drbd, copies);
      if ((setsKey || newSecret) && copies.every(({ settings }) => isDeepStrictEqual(settings, wanted)))
        return;
      // Nodes with different modes do not connect, so both change or neither does.
      const rollback = new Rollback();
      try {
        for (const { node, settings } of copies) {
          rollback.add(() => run.task(node, "drbd.configure", { drbd, settings }, TASK_S));
          await run.step(phrase("step.configure-copy", { node: node.name }), { node: node.name }, () =>
            run.task(node, "drbd.configure", { drbd, settings: wanted }, TASK_S),
          );
        }
      } catch (thrown) {
        throw await rollback.after(thrown);
      }
    },
  },
  "replicated-disk.compare": {
    check: checkResource,
    async execute(run, request, parts) {
      const { drbd, copies } = await inspectCopies(run, request, parts);
      const owner = ownerOf(copies, request.resource);
      await run.step(phrase("step.compare-copies"), { node: owner.name }, () =>
        run.task(owner, "drbd.compare", { drbd }),
      );
    },
  },
  "replicated-disk.repair": {
    check: checkResource,
    async execute(run, request, parts) {
      const { resource: disk } = request;
      const { drbd, copies } = await inspectCopies(run, request, parts);
      const owner = ownerOf(copies, disk);
      if (owner.name !== request.node)
        throw problemError({ code: "disk.repair-from-owner", params: { disk, node: owner.name } });
      for (const { node } of copies.filter(({ inUse }) => !inUse))
        await run.step(phrase("step.repair-copy", { node: node.name }), { node: node.name }, () =>
          run.task(node, "drbd.repair", { drbd }, TASK_S),
        );
    },
  },
  "replicated-disk.grow": { check: checkResource, execute: growDisk },
  "replicated-disk.replace": {
    check(request, parts, stored) {
      checkResource(request, parts, stored);
      if (!request.device === !request.place)
        requireNone(problemsOf((report) => report("device", "space.device-or-place")));
    },
    execute: (run, request, parts) =>
      replaceDisk(run, request, parts, (serverId) => clusters.report(serverId).host, requireUnused),
  },
});
