import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import { forgetFolders } from "@/features/synced-folders/agent/folder-keys";

// UNWRITTEN
export const folderFollower: ClusterFollower = {
  async follow() {},
  leave: forgetFolders,
};
