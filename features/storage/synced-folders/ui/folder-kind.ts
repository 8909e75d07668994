import { FolderSync } from "lucide-react";
import type { DataKind } from "@/components/data-sets/data-kind";
import type { ClusterState } from "@/protocol/console-state";

const find = ({ syncedFolders }: ClusterState, resource: string) =>
  syncedFolders.find((folder) => folder.resource === resource);

export const folderKind: DataKind = {
  icon: FolderSync,
  directory: (cluster, resource) => find(cluster, resource)?.settings.directory,
  link(cluster, resource, node) {
    const copy = find(cluster, resource)?.copies.find((each) => each.node === node);
    return { mode: "periodic", lagSeconds: copy?.behindSeconds, percent: copy?.transfer?.percent };
  },
};
