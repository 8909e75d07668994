import type { ClusterFollower } from "@/agent/tasks/cluster-follower";

// UNWRITTEN
export const siteFollower: ClusterFollower = {
  async follow() {},
  async leave() {},
};
