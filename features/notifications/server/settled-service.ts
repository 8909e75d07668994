import type { ServiceOf } from "@/features/notifications/server/outages";
import { serviceOf } from "@/protocol/application-service";
import type { ClusterState } from "@/protocol/console-state";

/** Whether a group is back. Pacemaker lists a clone's instance as soon as its start begins, so a pending group is not. */
export function settledService(cluster: ClusterState, group: string): ReturnType<ServiceOf> {
  const { state, since = null } = cluster.groups[group] ?? {};
  return { service: state === "pending" ? "down" : serviceOf(cluster, group), since };
}
