import type { ClusterFollower } from "@/agent/tasks/cluster-follower";

// UNWRITTEN
export const sharedDiskFollower: ClusterFollower = {
  async follow() {},
  async leave() {},
};
