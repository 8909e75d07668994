import type { ClusterFollower } from "@/agent/tasks/cluster-follower";

// UNWRITTEN
export const databaseFollower: ClusterFollower = {
  async follow() {},
  async leave() {},
};
