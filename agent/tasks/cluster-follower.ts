import type { TaskInput } from "@/protocol/agent-task";
import type { CibModel } from "@/protocol/cib-model/cib";

/** The cluster as the console's definition has it. A node that was off may still have an older CIB and corosync.conf. */
export type FollowedCluster = Omit<TaskInput<"cluster.follow">, "configuration"> &
  Pick<CibModel, "configuration">;

/** Owns what a feature keeps on this node: files, keys, slots, accounts. It never deletes an application's data. */
export interface ClusterFollower {
  /**
   * Adapts or removes what does not fit the cluster. Runs after a change of nodes or addresses, after an application was deleted,
   * and whenever the agent connects. It must be quick and harmless if everything fits.
   */
  follow(cluster: FollowedCluster, timeoutMs: number): Promise<void>;
  /** Removes everything: the server has left its cluster, and the cluster service has stopped. */
  leave(timeoutMs: number): Promise<void>;
}
