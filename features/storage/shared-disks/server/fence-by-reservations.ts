import { applyEdits } from "@/compiler/editing/apply-edit";
import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { makeFenceDevice } from "@/compiler/editing/make-fence-device";
import { withValue } from "@/compiler/editing/name-values";
import { requireDistinctKeys } from "@/features/storage/shared-disks/server/reservation-keys";
import type { Definition } from "@/protocol/definition";
import { findDevice } from "@/protocol/device-names";
import { pathOfDisk } from "@/protocol/disk-names";
import { type Device, isPath, withParents } from "@/protocol/node-devices";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireFreeNames } from "@/server/operations/steps/member-steps";
import { installOn, requireAllNodes } from "@/server/operations/steps/on-all-nodes";
import { waitOnline } from "@/server/operations/steps/wait-resources";

const DEVICE = "reservations";

export const reservationOperations = ({
  hub,
}: Pick<FeatureOperationParts, "hub">): Pick<OperationKinds, "shared-disk.reserve"> => ({
  "shared-disk.reserve": {
    async execute(run, { clusterId }, parts) {
      const { definition } = await parts.definitions.load(clusterId);
      requireFreeNames(definition, [DEVICE]);
      const nodes = requireAllNodes(hub, definition);
      const { sharedDisks = [], replicatedDisks = [] } = parts.stateOf(clusterId) ?? {};
      // A node that is fenced in this way keeps running, and could still write to every other disk.
      const isCovered = ({ group }: ClusterDisk) => sharedDisks.some((disk) => disk.group === group);
      if (
        sharedDisks.length === 0 ||
        sharedDisks.some(({ ids }) => ids.length === 0) ||
        replicatedDisks.length > 0 ||
        !clusterDisksOf(definition).every(isCovered)
      )
        throw problemError({ code: "shared-disk.not-all-shared" });
      if (definition.configuration.fencingLevels?.length)
        throw problemError({ code: "shared-disk.has-levels" });
      const luns = [...new Set(sharedDisks.flatMap(({ ids }) => ids.map(pathOfDisk)))];
      requireDistinctKeys(definition);
      for (const node of nodes) {
        const { disks } = await run.task(node, "host.report", {});
        // fence_scsi registers the paths that exist when a node starts. The array rejects writes over any later one.
        const device = luns.find((lun) => isMultipath(findDevice(disks, lun)));
        if (device) throw problemError({ code: "shared-disk.multipath-reservations", params: { device } });
      }
      await installOn(run, nodes, ["sg3-utils"]);
      for (const node of nodes)
        for (const device of luns)
          await run.step(phrase("step.check-disk", { device, node: node.name }), { node: node.name }, () =>
            run.task(node, "shared-disk.check-reservations", { device }),
          );
      const { on } = await changeDefinition(
        run,
        parts,
        clusterId,
        revisionReason("revised.reservations-added"),
        (before) => withReservations(before, luns),
      );
      await waitOnline(run, on, [DEVICE, ...sharedDisks.map(({ name }) => name)]);
    },
  },
});

const isMultipath = (device: Device | undefined): boolean =>
  device !== undefined && withParents(device).some(isPath);

/** Each node's present devices become its first levels, and the reservations its last. */
function withReservations(definition: Definition, luns: readonly string[]): Definition {
  const nodes = definition.nodes.map(({ name }) => name);
  const plugs = Object.fromEntries(nodes.map((node) => [node, node]));
  const parameters = { devices: luns.join(","), key_value: "hash", pcmk_reboot_action: "off" };
  const made = makeFenceDevice(
    { name: DEVICE, type: "fence_scsi", parameters, secretParameters: [], plugs },
    nodes,
  );
  // A node must register its key again before it starts anything.
  const device = {
    ...made,
    metaAttributes: withValue(made.metaAttributes, `${DEVICE}.meta`, "provides", "unfencing"),
  };
  const { configuration } = definition;
  const added = {
    ...definition,
    configuration: { ...configuration, resources: [...(configuration.resources ?? []), device] },
  };
  const levelsOf = (node: string) =>
    fenceDevicesOf(added)
      .filter((each) => node in each.plugs)
      .map(({ name }) => [name]);
  return applyEdits(
    added,
    nodes.map((node) => ({ type: "set-fencing-levels", node, levels: levelsOf(node) })),
  );
}
