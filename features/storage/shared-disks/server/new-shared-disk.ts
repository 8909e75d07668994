import { mountResource } from "@/compiler/editing/cluster-disks";
import { withGroup } from "@/compiler/editing/edit-groups";
import { requireSafe } from "@/compiler/safety/check-safety";
import type { RequireUnusedDisks } from "@/features/storage/disks/server/require-unused-disks";
import { VOLUME } from "@/features/storage/shared-disks/protocol";
import type { GroupDefinition } from "@/protocol/definition";
import { fileSystemPackages } from "@/protocol/file-system";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { unfenceable } from "@/server/clusters/unfenceable";
import type { FeatureOperationParts } from "@/server/feature-parts";
import { requireFencingForNewDisk } from "@/server/operations/checks/require-fenced-disks";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireFreeNames, requireNode } from "@/server/operations/steps/member-steps";
import { installOn, requireAllNodes } from "@/server/operations/steps/on-all-nodes";
import { waitOnline } from "@/server/operations/steps/wait-resources";

type Request = RequestOf<"shared-disk.create">;
const TASK_S = 150;
const FORMAT_S = 900;
const layoutPackages = { lvm: ["lvm2"], thin: ["lvm2", "thin-provisioning-tools"], plain: [] } as const;

export const newSharedDiskOperations = (
  { hub }: Pick<FeatureOperationParts, "hub">,
  requireUnused: RequireUnusedDisks,
): Pick<OperationKinds, "shared-disk.create"> => ({
  "shared-disk.create": {
    subject: ({ name }) => name,
    async execute(run, request, parts) {
      const { clusterId, name, device, reservePercent, layout, fileSystem, owner } = request;
      const { definition } = await parts.definitions.load(clusterId);
      if (owner) requireNode(definition, owner);
      const group = groupOf(request);
      const resources = group.resources.map((resource) => resource.name);
      requireFreeNames(definition, [name, ...resources]);
      requireSafe(definition, withGroup(definition, group));
      const fencing = parts.stateOf(clusterId)?.fencing;
      const isFenced =
        fencing?.enabled && unfenceable(definition, true, fencing.devices, fencing.watchdog).length === 0;
      if (!isFenced && definition.nodes.length > 1) throw problemError({ code: "shared-disk.needs-fencing" });
      requireFencingForNewDisk(definition);
      const nodes = requireAllNodes(hub, definition);
      const [first, ...others] = nodes;
      await prepareNodes(run, nodes, request);
      await requireUnused(
        run,
        parts,
        clusterId,
        nodes.map((node) => ({ node: node.name, device })),
      );

      const rollback = new Rollback();
      try {
        // Undone last: the other nodes read the erased disk again.
        for (const node of others)
          rollback.add(() => run.task(node, "shared-disk.find", { name, device }, TASK_S));
        rollback.add(() => run.task(first, "shared-disk.erase", { name, device }, TASK_S));
        await run.step(phrase("step.format-disk", { disk: name }), { node: first.name }, () =>
          run.task(
            first,
            "shared-disk.format",
            { name, device, reservePercent, layout, fileSystem },
            FORMAT_S,
          ),
        );
        for (const node of others)
          await run.step(
            phrase("step.find-shared-disk", { node: node.name }),
            { node: node.name },
            async () => {
              const { found } = await run.task(node, "shared-disk.find", { name, device }, TASK_S);
              if (!found)
                throw problemError({
                  code: "shared-disk.not-same",
                  params: { device, one: first.name, other: node.name },
                });
            },
          );
        const { stored, on } = await changeDefinition(
          run,
          parts,
          clusterId,
          revisionReason("revised.shared-disk-created", { name }),
          (before) => withGroup(before, group),
        );
        rollback.clear();
        await waitOnline(run, on, resources, { name, stored, stateOf: parts.stateOf });
      } catch (thrown) {
        throw await rollback.after(thrown);
      }
    },
  },
});

async function prepareNodes(
  run: OperationRun,
  nodes: readonly Participant[],
  { name, device, mountPoint, reservePercent, layout, fileSystem }: Request,
): Promise<void> {
  await installOn(run, nodes, ["psmisc", ...layoutPackages[layout], fileSystemPackages[fileSystem]]);
  for (const node of nodes)
    await run.step(phrase("step.check-disk", { device, node: node.name }), { node: node.name }, () =>
      run.task(
        node,
        "shared-disk.check",
        { name, device, mountPoint, reservePercent, layout, fileSystem },
        TASK_S,
      ),
    );
  if (layout === "plain") return;
  const systemIds = new Set<string>();
  for (const node of nodes) {
    const { systemId } = await run.task(node, "shared-disk.prepare", {}, TASK_S);
    if (systemId === "" || systemIds.has(systemId))
      throw problemError({ code: "shared-disk.no-system-id", params: { node: node.name } });
    systemIds.add(systemId);
  }
}

function groupOf({
  name,
  device,
  mountPoint,
  fileSystem,
  layout,
  owner,
  failoverLimit,
}: Request): GroupDefinition {
  const group = { name, description: "", preferredOwners: owner ? [owner] : [], online: true, failoverLimit };
  if (layout === "plain")
    return { ...group, resources: [mountResource(name, { device, mountPoint, fileSystem })] };
  const mount = mountResource(name, { device: `/dev/${name}/${VOLUME}`, mountPoint, fileSystem });
  const volumes = {
    ...mount,
    name: `${name}-Volumes`,
    type: "ocf:heartbeat:LVM-activate",
    parameters: { vgname: name, vg_access_mode: "system_id" },
    pendingTimeoutSeconds: 90,
  };
  return { ...group, resources: [volumes, mount] };
}
