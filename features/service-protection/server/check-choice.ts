import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { atField, problemsOf, requireNone } from "@/compiler/field-problems";
import { FOLDER_SEPARATOR } from "@/features/service-protection/model/data-resource";
import { isBadFolder } from "@/features/service-protection/model/selection";
import type { Choice } from "@/features/service-protection/protocol";
import type { Definition } from "@/protocol/definition";
import { textSchema } from "@/protocol/names";
import { problemError } from "@/protocol/phrase";
import { isInDirectory } from "@/protocol/unmounted-data";
import { requireActing } from "@/server/operations/checks/require-acting";
import { requireNode } from "@/server/operations/executors/node-operations";
import { requireGroup } from "@/server/operations/steps/member-steps";

export function checkChoice(definition: Definition, { node, folders, disk, store }: Choice): void {
  atField("node", "node.unknown", () => requireNode(definition, node));
  if (disk && store === "folder") requireNone(problemsOf((report) => report("store", "store.not-on-disk")));
  checkFolders(folders, clusterDisksOf(definition));
}

export function checkFolders(folders: readonly string[], disks: readonly ClusterDisk[]): void {
  const isOfCluster = (folder: string) =>
    disks.some(({ mountPoint }) => isInDirectory(folder, mountPoint) || isInDirectory(mountPoint, folder));
  requireNone(
    problemsOf((report) => {
      for (const [i, folder] of folders.entries())
        if (isBadFolder(folder) || isOfCluster(folder)) report(`folders.${i}`, "data-folder.not-movable");
      if (!textSchema.safeParse(folders.join(FOLDER_SEPARATOR)).success)
        report("folders", "data-folder.not-movable");
    }),
  );
}

/** Such a disk can move to the service without interrupting another one. */
export function requireFreeDisk(definition: Definition, resource: string): ClusterDisk {
  const disk = clusterDisksOf(definition).find((each) => each.resource === resource);
  const group = disk && requireGroup(definition, disk.group);
  if (!disk || group?.kind !== "group" || group.resources.length > 1)
    throw problemError({
      code: "protection.disk-not-free",
      params: { disk: resource },
      detail: { fields: { disk: "resource.unknown" } },
    });
  requireActing(definition, group);
  return disk;
}
