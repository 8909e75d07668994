import { mountResource } from "@/compiler/editing/cluster-disks";
import { isFencingEnabled, resourceIds } from "@/compiler/editing/cluster-objects";
import { withGroup } from "@/compiler/editing/edit-groups";
import type { FoundService } from "@/features/service-discovery/protocol";
import { proposedName } from "@/features/service-protection/model/names";
import {
  lackOfSpace,
  MIB,
  proposedDiskMib,
  smallestDiskMib,
} from "@/features/service-protection/model/space";
import type { Choice } from "@/features/service-protection/protocol";
import { requireFreeDisk } from "@/features/service-protection/server/check-choice";
import type { DataSize } from "@/features/service-protection/server/plan-data";
import { planFolder } from "@/features/service-protection/server/plan-folder";
import type { Destination, Planning } from "@/features/service-protection/server/planning";
import type { Storage } from "@/features/service-protection/server/storage";
import { needsEncryption } from "@/features/storage/replicated-disks/protocol";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { isInDirectory } from "@/protocol/unmounted-data";
import { requireFreeNames } from "@/server/operations/steps/member-steps";

/** `freeBytes`: null if no node has mounted it. */
export function planOnDisk(
  definition: Definition,
  disk: string,
  { bytes, files }: DataSize,
  { freeBytes, freeFiles = files }: { freeBytes: number | null; freeFiles?: number },
): Storage {
  const { group, resource, mountPoint } = requireFreeDisk(definition, disk);
  const storage: Storage = { group, resource, mountPoint, definition, refusals: [], warnings: [], steps: [] };
  const lack = freeBytes === null ? null : lackOfSpace(bytes, freeBytes);
  if (lack) storage.refusals.push(phrase("protection.no-space", { ...lack, place: mountPoint }));
  if (files > freeFiles)
    storage.refusals.push(phrase("protection.no-inodes", { files, freeFiles, place: mountPoint }));
  if (freeBytes === null) storage.refusals.push(phrase("protection.disk-offline", { group }));
  return storage;
}

/** Other obstacles, such as too little room, can be removed, and are no reason for a weaker protection. */
const RULES_OUT_DISK = ["protection.needs-disk", "protection.no-drbd"];

/** The store that was chosen, or else the best that the servers allow. `id`: of the new protection. */
export async function planNewStore(
  planning: Pick<Planning, "hub">,
  destination: Destination,
  choice: Choice,
  data: DataSize & { found: FoundService["data"] },
  id: string,
): Promise<Storage> {
  const inFolder = () => planFolder(planning, destination, choice, data, id);
  if (choice.store === "folder") return inFolder();
  const disk = await planNewDisk(planning, destination, choice, data);
  const reasons = disk.refusals.filter(({ code }) => RULES_OUT_DISK.includes(code));
  if (choice.store === "disk" || reasons.length === 0) return disk;
  const folder = await inFolder();
  if (folder.refusals.length === 0) folder.warnings.unshift(phrase("protection.folder-instead"), ...reasons);
  else folder.refusals.push(...reasons);
  return folder;
}

/** ext4 holds one file for so many bytes of its size (`inode_ratio` in mke2fs.conf). */
const BYTES_PER_INODE = 16_384;

/** A replicated disk in the best free space of each node. */
async function planNewDisk(
  { hub }: Pick<Planning, "hub">,
  { definition, isNew }: Destination,
  choice: Choice,
  data: DataSize,
): Promise<Storage> {
  const storage = newStorage(definition, choice);
  const { group, mountPoint, refusals, warnings, steps } = storage;
  const network = replicationNetwork(definition);
  if (definition.nodes.length !== 2 || !network)
    return { ...storage, refusals: [phrase("protection.needs-disk")] };
  if (!isNew && !isFencingEnabled(definition)) refusals.push(phrase("protection.needs-fencing"));
  const offers = await Promise.all(
    definition.nodes.map(async ({ name: node, serverId }) => {
      const found = await hub.runTask(serverId, "disk-space.find", {});
      // The data folders will be covered, and their originals deleted.
      const spaces = found.spaces.filter(
        ({ place }) =>
          place.kind !== "file" || !choice.folders.some((each) => isInDirectory(place.folder, each)),
      );
      return { ...found, node, spaces, most: Math.max(0, ...spaces.map(({ freeBytes }) => freeBytes)) };
    }),
  );
  const bytes = Math.max(data.bytes, data.files * BYTES_PER_INODE);
  const sizeMib = choice.sizeMib ?? proposedDiskMib(bytes, Math.min(...offers.map(({ most }) => most)));
  const neededMib = smallestDiskMib(bytes);
  if (sizeMib < neededMib) refusals.push(phrase("protection.disk-too-small", { neededMib }));
  if (!choice.sizeMib)
    refusals.push(...data.unmeasured.map((folder) => phrase("protection.size-unknown", { folder })));
  const disks = offers.flatMap(({ node, hasDrbd, spaces, most }) => {
    const place = spaces.find(({ freeBytes }) => freeBytes >= sizeMib * MIB)?.place;
    if (!hasDrbd) refusals.push(phrase("protection.no-drbd", { node }));
    if (!place)
      refusals.push(
        phrase("protection.no-room-for-disk", { node, sizeMib, freeMib: Math.floor(most / MIB) }),
      );
    return place ? [{ node, place }] : [];
  });
  steps.push(phrase("protection.will-make-disk", { group, sizeMib }));
  for (const { node, place } of disks)
    steps.push(
      place.kind === "file"
        ? phrase("protection.will-use-file", { node, folder: place.folder })
        : phrase("protection.will-use-volume", { node, group: place.group }),
    );
  if (disks.some(({ place }) => place.kind === "file")) warnings.push(phrase("protection.disk-in-file"));
  const { encrypt = needsEncryption(network) } = choice;
  if (encrypt) {
    steps.push(phrase("protection.will-encrypt", { network: network.name }));
    for (const { name: node, serverId } of definition.nodes) {
      const { obstacle } = await hub.runTask(serverId, "drbd.check-encryption", {});
      if (obstacle) refusals.push(phrase(`disk.no-ipsec-${obstacle}`, { node }));
    }
  } else if (needsEncryption(network))
    warnings.push(phrase("protection.clear-text", { network: network.name }));
  const empty = { type: "replicated-disk.create", fileSystem: "ext4", source: null } as const;
  return {
    ...storage,
    bytesOnSource: disks.some(({ node, place }) => node === choice.node && place.kind === "file")
      ? sizeMib * MIB
      : 0,
    newDisk: {
      ...empty,
      name: group,
      owner: choice.node,
      mountPoint,
      network: network.name,
      encrypt,
      disks,
      sizeMib,
    },
  };
}

function newStorage(before: Definition, { name, services }: Choice): Storage {
  const group = name ?? proposedName(services[0] ?? "", resourceIds(before));
  const mountPoint = `/mnt/cluster-disks/${group}`;
  // The device is not known yet.
  const mount = mountResource(group, { device: `/dev/${group}`, mountPoint, fileSystem: "ext4" });
  requireFreeNames(before, [group, mount.name]);
  const definition = withGroup(before, groupDefinitionSchema.parse({ name: group, resources: [mount] }));
  return { group, resource: mount.name, mountPoint, definition, refusals: [], warnings: [], steps: [] };
}

function replicationNetwork({ networks, nodes }: Definition): Definition["networks"][number] | undefined {
  const shared = networks.filter(({ enabled, interfaces }) => enabled && interfaces.length === nodes.length);
  return shared.find((each) => !needsEncryption(each)) ?? shared[0];
}
