import { silentAfterMs } from "@/protocol/agent-messages";
import { Allowance } from "@/protocol/allowance";
import type { ClusterState, ConsoleState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { Incident } from "@/protocol/history";
import { largeRecord } from "@/protocol/large-record";
import type { AgentHub } from "@/server/agents/agent-hub";
import { LogRateLimit } from "@/server/agents/log-rate-limit";
import { Acknowledgements } from "@/server/attention/acknowledgements";
import { AddressWatch } from "@/server/attention/address-watch";
import { type Clusters, unknownCluster } from "@/server/clusters/clusters";
import {
  type ApprovalChange,
  DefinitionStore,
  type DeleteWithCluster,
  type StoredCluster,
} from "@/server/clusters/definition-store";
import { DraftFenceTests } from "@/server/clusters/draft-fence-tests";
import { DriftWatch } from "@/server/clusters/drift-watch";
import { EventHistory } from "@/server/clusters/event-history";
import type { NodeReport } from "@/server/clusters/evidence";
import { FenceTests } from "@/server/clusters/fence-tests";
import { mergeCluster } from "@/server/clusters/merge";
import { MergeSchedule } from "@/server/clusters/merge-schedule";
import { NewestReports } from "@/server/clusters/newest-reports";
import { nextState } from "@/server/clusters/next-state";
import { sealOldSecrets } from "@/server/clusters/seal-old-secrets";
import type { FeatureConclusions } from "@/server/clusters/state-parts";
import { storeEvents } from "@/server/clusters/store-events";
import { requireValid, unknownState } from "@/server/clusters/unknown-state";
import type { Database } from "@/server/database/database";
import {
  isIncidentEvent,
  type RecentFailovers,
  readIncidents,
  readRecentFailovers,
} from "@/server/history/incident-reader";
import type { ReadOutages } from "@/server/history/measured-outage";
import { inTurn } from "@/server/live/in-turn";
import { PacedQueue } from "@/server/load/paced-queue";
import type { Log } from "@/server/log";

const noIncidents: readonly Incident[] = [];
const FAILURE_LOGGED_EVERY_MS = 60_000;
/** Events that are read again for one cluster's incidents: enough for every step of a failover, but not for a flood. */
const READING_RATE = { perSecond: 400, burst: 60_000 };

export interface ClustersParts {
  database: Database;
  hub: AgentHub;
  /** 32 bytes from a file outside the database. */
  secretsKey: Buffer;
  publish: (change: (state: ConsoleState) => ConsoleState) => void;
  /** Whether an operation on this cluster is under way. */
  isBusy: (clusterId: string) => boolean;
  /** Between two searches for drift, and between two readings of incidents. */
  backgroundPauseMs: () => number;
  features: FeatureConclusions;
  /** What features measured of outages. */
  outages: readonly ReadOutages[];
  /** What features delete when a cluster ends. */
  deleteWithCluster: readonly DeleteWithCluster[];
  log: Log;
}

/** Loads the clusters, follows the agents' reports, and publishes each change of the merged state. */
export async function createClusters(parts: ClustersParts): Promise<Clusters> {
  const { database, hub, publish, outages, log } = parts;
  const store = new DefinitionStore(database, parts.secretsKey);
  await sealOldSecrets(store, database, log);
  const fenceTests = new FenceTests(database);
  const draftFenceTests = new DraftFenceTests();
  const acknowledgements = new Acknowledgements(database, log);
  const history = new EventHistory(database);
  const clusters = new Map((await store.all()).map((cluster) => [cluster.id, cluster]));
  const states = new Map<string, ClusterState>();
  const reports = new NewestReports();
  const failovers = new Map<string, RecentFailovers>();
  const troubles = [...parts.features.troubles];

  const report = (serverId: string): NodeReport => ({
    ...reports.of(serverId),
    heardAt: hub.heardAt(serverId),
    silentAfterMs: silentAfterMs(hub.pulseEveryMs),
    connected: hub.isConnected(serverId),
    refusal: hub.refusalOf(serverId),
  });
  const confsOf = (definition: Definition) =>
    definition.nodes
      .map(({ name: node, serverId }) => ({ node, serverId, ...report(serverId) }))
      .filter(({ connected }) => connected)
      .map(({ node, serverId, view }) => ({ node, serverId, digest: view?.confDigest ?? null }));
  /** Server id → the cluster that last had it as a node. */
  const homes = new Map<string, string>();
  const noteHomes = ({ id, definition }: StoredCluster) => {
    for (const { serverId } of definition.nodes) homes.set(serverId, id);
  };
  clusters.forEach(noteHomes);
  const ofServer = (serverId: string) => {
    const cluster = clusters.get(homes.get(serverId) ?? "");
    return cluster?.definition.nodes.some((node) => node.serverId === serverId) ? cluster : null;
  };

  const merges = new MergeSchedule({
    ids: () => [...clusters.keys()],
    isUnsettled: (id) => states.get(id)?.state !== "up" || parts.isBusy(id),
    merge: (ids) => recompute(...ids),
  });
  const soon = (id: string | undefined) => id && merges.soon(id);
  const driftQueue = new PacedQueue(parts.backgroundPauseMs);
  const outageQueue = new PacedQueue(parts.backgroundPauseMs);

  const drifts = new DriftWatch({
    hub,
    secrets: (id) => store.secrets(id),
    isBusy: parts.isBusy,
    queue: driftQueue,
    changed: soon,
    log,
  });

  const addresses = new AddressWatch({ hub, isBusy: parts.isBusy, changed: soon, log });

  const unconcluded = new LogRateLimit(FAILURE_LOGGED_EVERY_MS);
  /** Returns whether the cluster's state changed. */
  const recomputeOne = (cluster: StoredCluster): boolean => {
    const { id, definition, revision, creationOperationId, approval, emergencies } = cluster;
    const previous = states.get(id) ?? null;
    const basis = {
      id,
      definition,
      revision,
      approval,
      emergencies,
      previous,
      creation: creationOperationId ? { operationId: creationOperationId } : null,
      reports: Object.fromEntries(definition.nodes.map(({ serverId }) => [serverId, report(serverId)])),
      now: Date.now(),
      features: { ...parts.features, troubles },
    };
    let next: ClusterState;
    try {
      const merged = mergeCluster({
        ...basis,
        lastFailovers: failovers.get(id)?.lastFailovers ?? {},
        incidents: failovers.get(id)?.incidents ?? [],
        fenceTests: fenceTests.of(id, definition),
        drift: drifts.of(id),
        takenAddresses: addresses.of(id),
        changing: parts.isBusy(id),
      });
      merged.attention = acknowledgements.applyTo(id, merged.attention, Date.now(), merged.seenBy !== null);
      drifts.consider(cluster, merged, confsOf(definition));
      addresses.consider(merged, (serverId) => report(serverId).host);
      next = nextState(previous, merged);
      requireValid(next, previous);
    } catch (error) {
      const heldBack = unconcluded.next(id);
      if (heldBack !== null) log.error({ error, cluster: id, heldBack }, "a cluster's state is unknown");
      const unknown = unknownState(basis, error);
      unknown.attention = acknowledgements.applyTo(id, unknown.attention, Date.now(), false);
      next = nextState(previous, unknown);
    }
    if (next === previous) return false;
    states.set(id, next);
    fenceTests
      .learn(id, definition, next)
      .then((news) => news && soon(id))
      .catch((error) => log.warn({ error }, "what a fencing proved was not kept"));
    return true;
  };
  const recompute = (...ids: string[]) => {
    let changed = false;
    for (const id of ids) if (!clusters.has(id) && states.delete(id)) changed = true;
    for (const cluster of ids.flatMap((id) => clusters.get(id) ?? []))
      if (merges.timed(cluster.id, () => recomputeOne(cluster))) changed = true;
    if (changed) publish((state) => ({ ...state, clusters: largeRecord(states) }));
  };

  const events = (clusterId: string) => history.recent(clusterId);
  const readings = new Map<string, Allowance>();
  const measureOutages = inTurn(async (clusterId) => {
    const cluster = clusters.get(clusterId);
    if (!cluster) return;
    const found = await readRecentFailovers({ database, outages }, cluster);
    if (!clusters.has(clusterId)) return;
    failovers.set(clusterId, found);
    const allowance = readings.get(clusterId) ?? new Allowance(READING_RATE);
    readings.set(clusterId, allowance);
    allowance.spend(found.eventsRead);
    soon(clusterId);
  });
  /** Clusters whose last reading failed. Their next event of any kind retries it. */
  const unmeasured = new Set<string>();
  const measureOrRetry = (id: string) => {
    unmeasured.delete(id);
    return measureOutages(id).catch((error) => {
      unmeasured.add(id);
      log.warn({ error }, "outages could not be measured");
    });
  };
  /** Clusters that wait for their allowance of readings. */
  const resting = new Map<string, NodeJS.Timeout>();
  const measureSoon = (id: string) => {
    if (resting.has(id)) return;
    const waitMs = readings.get(id)?.waitMs ?? 0;
    if (waitMs > 0) {
      resting.set(
        id,
        setTimeout(() => resting.delete(id) && measureSoon(id), waitMs),
      );
      return;
    }
    outageQueue.add(id, () => void measureOrRetry(id));
  };

  hub.onConnection((serverId) => {
    // At once: its cluster must not be commanded by what it saw before.
    const cluster = reports.endView(serverId) && ofServer(serverId);
    if (cluster) recompute(cluster.id);
  });
  hub.onReport((serverId, reported) => {
    // Measurements wait for the cluster's turn in the rotation.
    if (reports.take(serverId, reported)) soon(homes.get(serverId));
  });
  hub.onPresence((serverId) => soon(homes.get(serverId)));
  hub.onEvents(async (serverId, received) => {
    database.requireUnfrozen();
    const cluster = ofServer(serverId);
    const host = reports.of(serverId).host;
    const newestEventId = await storeEvents({ history, hub, cluster, serverId, host }, received);
    publish((state) => (state.newestEventId === newestEventId ? state : { ...state, newestEventId }));
    if (cluster && (received.some(isIncidentEvent) || unmeasured.has(cluster.id))) measureSoon(cluster.id);
  });

  await fenceTests.load();
  await acknowledgements.load(Date.now());
  for (const id of clusters.keys()) await measureOrRetry(id);
  const newestEventId = await history.newestId();
  publish((state) => ({ ...state, newestEventId }));
  recompute(...clusters.keys());

  const setApproval = async (clusterId: string, change: ApprovalChange) => {
    await store.setApproval(clusterId, change);
    const cluster = clusters.get(clusterId);
    if (cluster) clusters.set(clusterId, { ...cluster, ...change });
    recompute(clusterId);
  };
  const require = (clusterId: string) => {
    const cluster = clusters.get(clusterId);
    if (cluster) return cluster;
    throw unknownCluster();
  };
  return {
    require,
    past: (clusterId) => store.past(clusterId),
    async everKnown(clusterId) {
      const past = clusters.has(clusterId) ? null : await store.past(clusterId);
      return past ? { id: clusterId, definition: past.definition } : require(clusterId);
    },
    all: () => [...clusters.values()],
    ofServer,
    state: (clusterId) => states.get(clusterId) ?? null,
    report,
    secrets: (clusterId) => store.secrets(clusterId),
    revision: (clusterId, revision) => store.revision(clusterId, revision),
    revisionSecrets: (clusterId, revision) => store.revisionSecrets(clusterId, revision),
    async save(clusterId, change) {
      const saved = await store.save(clusterId, change);
      clusters.set(clusterId, saved);
      noteHomes(saved);
      fenceTests.changed(clusterId, Date.now());
      recompute(clusterId);
      return saved;
    },
    async finishCreation(clusterId) {
      await store.finishCreation(clusterId);
      const cluster = clusters.get(clusterId);
      if (cluster) {
        clusters.set(clusterId, { ...cluster, creationOperationId: null });
        const tests = draftFenceTests.of(cluster.definition, await store.secrets(clusterId));
        for (const [device, test] of Object.entries(tests))
          await fenceTests.record(clusterId, cluster.definition, device, test);
      }
      recompute(clusterId);
    },
    setApproval: (clusterId, approval) => setApproval(clusterId, { approval }),
    setEmergencies: (clusterId, emergencies) => setApproval(clusterId, { emergencies }),
    async remove(clusterId) {
      await store.remove(clusterId, parts.deleteWithCluster);
      clusters.delete(clusterId);
      failovers.delete(clusterId);
      readings.delete(clusterId);
      fenceTests.forgetCluster(clusterId);
      acknowledgements.forgetCluster(clusterId);
      drifts.forget(clusterId);
      addresses.forget(clusterId);
      recompute(clusterId);
    },
    events,
    incidents: (clusterId) => failovers.get(clusterId)?.incidents ?? noIncidents,
    readIncidents: (cluster, time) => readIncidents({ database, outages }, cluster, time, Date.now()),
    measureOutages,
    measureOutagesSoon: measureSoon,
    async readLastFailover(clusterId, group) {
      await measureOrRetry(clusterId);
      return failovers.get(clusterId)?.lastFailovers[group];
    },
    async recordFenceTest({ clusterId, definition }, device, test) {
      await fenceTests.record(clusterId, definition, device, test);
      recompute(clusterId);
    },
    async forgetFenceTest(clusterId, device) {
      await fenceTests.forget(clusterId, device);
      recompute(clusterId);
    },
    keepFenceCheck: (...check) => draftFenceTests.keep(...check),
    fenceChecksOf: (...planned) => draftFenceTests.of(...planned),
    async acknowledge(clusterId, item, how) {
      await acknowledgements.acknowledge(clusterId, item, how);
      recompute(clusterId);
    },
    async withdrawAcknowledgement(clusterId, item) {
      await acknowledgements.withdraw(clusterId, item);
      recompute(clusterId);
    },
    addTroubles(find) {
      troubles.push(find);
    },
    close() {
      for (const part of [merges, driftQueue, outageQueue]) part.close();
      for (const timer of resting.values()) clearTimeout(timer);
    },
  };
}
