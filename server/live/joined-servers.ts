import { serverFeatures } from "@/features/server";
import type { ClusterState, ConsoleState, ServerState } from "@/protocol/console-state";
import { partsOf } from "@/protocol/feature-list";
import type { HostReport } from "@/protocol/host-report";
import { largeRecord } from "@/protocol/large-record";
import type { AgentHub } from "@/server/agents/agent-hub";
import type { JoinedServer, ServerRegistry } from "@/server/agents/server-registry";
import { type ClusterTrace, clustersOf, traceOf } from "@/server/live/found-clusters";
import type { LiveState } from "@/server/live/live-state";
import { reportPublisher } from "@/server/live/published-report";
import { Throttle } from "@/server/live/throttle";
import { MANY_SERVERS } from "@/server/load/limits";

/** With many servers, one of them changes all the time, and each update copies and compares the entries of all. */
const COLLECT_MS = 1000;

/**
 * Keeps `servers` of the live state: who has joined, who is heard, and each one's last report. Which cluster a
 * server is in comes from the clusters of the same state.
 */
export function publishServers(live: LiveState, servers: ServerRegistry, hub: AgentHub): void {
  const published = reportPublisher(partsOf(serverFeatures, "publishReport"));
  const reports = new Map<string, HostReport>();
  const traces = new Map<string, ClusterTrace | null>();
  const entries = new Map<string, ServerState>();
  const changed = new Set<string>();
  /** null: all entries are out of date. */
  let relations: Relations | null = null;

  const entryOf = (
    server: JoinedServer,
    state: ConsoleState,
    { memberOf, found, namesakes }: Relations,
  ): ServerState => ({
    id: server.id,
    hostname: server.hostname,
    ...(namesakes.has(server.hostname.toLowerCase()) && { label: labelOf(server, reports.get(server.id)) }),
    clusterId: memberOf.get(server.id) ?? null,
    ...(found.has(server.id) && { foundCluster: found.get(server.id) }),
    connection: connectionOf(hub, server.id),
    reason: hub.refusalOf(server.id),
    greeting: hub.greetingOf(server.id),
    heardAt: hub.heardAt(server.id),
    joinedAt: server.joinedAt,
    joinedFor: server.joinedForId && server.joinedForId in state.clusters ? server.joinedForId : null,
    report: reports.get(server.id) ?? null,
  });
  const withServers = (state: ConsoleState): ConsoleState => {
    const outdated = relations ? [...changed].flatMap((id) => servers.get(id) ?? []) : servers.all();
    relations ??= relationsOf(outdated, state, traces);
    changed.clear();
    for (const server of outdated) entries.set(server.id, entryOf(server, state, relations));
    return { ...state, servers: largeRecord(entries) };
  };
  const collected = new Throttle(
    () => COLLECT_MS,
    () => live.updateLazily(withServers),
  );
  const publish = (serverId: string) => {
    changed.add(serverId);
    if (entries.size > MANY_SERVERS) collected.trigger();
    else live.updateLazily(withServers);
  };
  const publishAll = () => {
    relations = null;
    live.updateLazily(withServers);
  };

  hub.onReport((serverId, { host, view }) => {
    const before = traces.get(serverId);
    const trace = view ? traceOf(view) : before;
    if (JSON.stringify(trace) !== JSON.stringify(before)) {
      traces.set(serverId, trace ?? null);
      if (!relations?.memberOf.has(serverId)) publishAll();
    }
    if (!host) return;
    reports.set(serverId, published(host));
    publish(serverId);
  });
  hub.onConnection(publish);
  hub.onPresence(publish);
  servers.onChange(() => {
    for (const known of [reports, traces, entries])
      for (const id of known.keys()) if (!servers.get(id)) known.delete(id);
    publishAll();
  });
  let shown: ClusterState[] = [];
  live.onClusters((clusters) => {
    const before = shown;
    shown = Object.values(clusters);
    const isSame = (cluster: ClusterState, index: number) =>
      cluster === before[index] ||
      (cluster.id === before[index]?.id && cluster.revision === before[index].revision);
    if (shown.length !== before.length || !shown.every(isSame)) publishAll();
  });
  publishAll();
}

/** What a server's entry takes from other servers and from the clusters. It seldom changes. */
interface Relations {
  /** Server id → cluster id. */
  memberOf: Map<string, string>;
  found: ReturnType<typeof clustersOf>;
  /** Host names of more than one server, in lower case. */
  namesakes: Set<string>;
}

function relationsOf(
  all: JoinedServer[],
  state: ConsoleState,
  traces: Map<string, ClusterTrace | null>,
): Relations {
  const memberOf = new Map(
    Object.values(state.clusters).flatMap((cluster) =>
      Object.values(cluster.nodes).map((node) => [node.serverId, cluster.id] as const),
    ),
  );
  const found = clustersOf(
    all.flatMap(({ id }): [string, ClusterTrace][] => {
      const trace = memberOf.has(id) ? null : traces.get(id);
      return trace ? [[id, trace]] : [];
    }),
  );
  const names = all.map(({ hostname }) => hostname.toLowerCase()).sort();
  return { memberOf, found, namesakes: new Set(names.filter((name, index) => name === names[index - 1])) };
}

function connectionOf(hub: AgentHub, serverId: string): ServerState["connection"] {
  if (hub.refusalOf(serverId)) return "not-understood";
  return hub.isConnected(serverId) ? "connected" : "silent";
}

/** Distinguishes servers of the same host name by first address, or by id until one is reported. */
function labelOf({ id, hostname }: { id: string; hostname: string }, report: HostReport | undefined): string {
  const addresses = (report?.interfaces ?? [])
    .filter(({ loopback }) => !loopback)
    .flatMap((each) => each.addresses.filter(({ secondary, linkLocal }) => !secondary && !linkLocal));
  return `${hostname} (${addresses[0]?.address ?? id.slice(0, 8)})`;
}
