import type { ClusterFollower } from "@/agent/tasks/cluster-follower";

// UNWRITTEN
export const replicatedDiskFollower: ClusterFollower = {
  async follow() {},
  async leave() {},
};
