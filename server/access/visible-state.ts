import type { ConsoleState } from "@/protocol/console-state";
import { type Rights, roleOn } from "@/protocol/role-order";

/** Of those who may see everything. */
export const WHOLE_VIEW = "view of everything";

/** The same for all who see the same. */
export const viewKey = (rights: Rights): string =>
  rights.console === null ? `view of ${Object.keys(rights.clusters).sort().join(" ")}` : WHOLE_VIEW;

/** Of the console's state what somebody may see. Parts that are seen are the same objects: comparing stays cheap. */
export function visibleState(state: ConsoleState, rights: Rights): ConsoleState {
  if (rights.console !== null) return state;
  const seen = (clusterId: string | null) => clusterId !== null && roleOn(rights, clusterId) !== null;
  // Looked up, not filtered: this runs for each patch and each set of rights, among thousands of servers.
  const clusters = Object.keys(rights.clusters)
    .flatMap((id) => state.clusters[id] ?? [])
    .filter(({ id }) => seen(id));
  const servers = clusters
    .flatMap(({ nodes }) => Object.values(nodes).flatMap(({ serverId }) => state.servers[serverId] ?? []))
    .filter(({ clusterId }) => seen(clusterId));
  return {
    ...state,
    clusters: Object.fromEntries(clusters.map((cluster) => [cluster.id, cluster])),
    servers: Object.fromEntries(servers.map((server) => [server.id, server])),
    operations: only(state.operations, ({ clusterId }) => seen(clusterId)),
    attention: [],
  };
}

const only = <T>(all: Record<string, T>, keep: (each: T) => boolean): Record<string, T> =>
  Object.fromEntries(Object.entries(all).filter(([, each]) => keep(each)));
