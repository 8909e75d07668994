import { rm } from "node:fs/promises";
import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import { ORDER_FILES } from "@/features/storage/shared-disks/agent/iscsi-tasks";

export const sharedDiskFollower: ClusterFollower = {
  // Logins belong to the cluster, not to one disk or address, and need a secret that the definition lacks.
  async follow() {},
  // After Destroy, the logins are the only way to the data. Evict ends them from the console.
  async leave() {
    for (const file of ORDER_FILES) await rm(file, { force: true });
  },
};
