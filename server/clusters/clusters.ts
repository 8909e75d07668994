import type { Attention } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";
import type { EmergencyKind } from "@/protocol/danger";
import type { Definition, Secrets } from "@/protocol/definition";
import type { FenceTest } from "@/protocol/fencing";
import type { Incident } from "@/protocol/history";
import { problemError } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";
import type { Change, PastDefinition, StoredCluster } from "@/server/clusters/definition-store";
import type { DraftFenceTests } from "@/server/clusters/draft-fence-tests";
import type { NodeReport } from "@/server/clusters/evidence";
import type { LastFailover } from "@/server/clusters/merge";
import type { TimedEvent } from "@/server/clusters/outage";
import type { HistoryCluster } from "@/server/history/incident-reader";

/** The clusters as the console knows them: definitions, newest reports and merged states. */
export interface Clusters {
  /** @throws ProblemError `cluster.unknown` */
  require(clusterId: string): StoredCluster;
  /** One that has ended, as it was decided last; null: there was none, or it is not kept. */
  past(clusterId: string): Promise<PastDefinition | null>;
  /** A cluster or a past one, for its history. @throws ProblemError `cluster.unknown` */
  everKnown(clusterId: string): Promise<Pick<StoredCluster, "id" | "definition">>;
  all(): StoredCluster[];
  ofServer(serverId: string): StoredCluster | null;
  state(clusterId: string): ClusterState | null;
  report(serverId: string): NodeReport;
  secrets(clusterId: string): Promise<Secrets>;
  save(clusterId: string, change: Change): Promise<StoredCluster>;
  /** @throws ProblemError `revision.unknown` */
  revision(clusterId: string, revision: number): Promise<Definition>;
  /** The secrets that resources and alerts had in a revision; never those of fence devices. */
  revisionSecrets(clusterId: string, revision: number): Promise<Secrets>;
  finishCreation(clusterId: string): Promise<void>;
  /** Whether what is dangerous waits for a second person's approval. */
  setApproval(clusterId: string, on: boolean): Promise<void>;
  setEmergencies(clusterId: string, emergencies: EmergencyKind[]): Promise<void>;
  remove(clusterId: string): Promise<void>;
  events(clusterId: string): Promise<TimedEvent[]>;
  /** Those among its newest events, newest first, as concluded after the last event. */
  incidents(clusterId: string): readonly Incident[];
  /** Those that began in a time (by default the last 90 days), newest first. Also of a cluster that has ended. */
  readIncidents(cluster: HistoryCluster, time: { from?: number; to?: number }): Promise<Incident[]>;
  /** Concludes incidents and last failovers from what is recorded now: after events, and after outages were measured. */
  measureOutages(clusterId: string): Promise<void>;
  /** The same within the cluster's share of readings. */
  measureOutagesSoon(clusterId: string): void;
  /** A group's last failover or move, by the newest records and measurements. */
  readLastFailover(clusterId: string, group: string): Promise<LastFailover | undefined>;
  /** Keeps what came of asking a fence device; `definition` is what it was asked as. */
  recordFenceTest(
    stored: { clusterId: string; definition: Definition },
    device: string,
    test: FenceTest,
  ): Promise<void>;
  forgetFenceTest(clusterId: string, device: string): Promise<void>;
  /** A test made before there is a cluster: it counts for one that is made with the same device. */
  keepFenceCheck: DraftFenceTests["keep"];
  fenceChecksOf: DraftFenceTests["of"];
  /** @throws ProblemError `attention.past` */
  acknowledge(clusterId: string, item: Attention, how: NonNullable<Attention["acknowledged"]>): Promise<void>;
  withdrawAcknowledgement(clusterId: string, item: string): Promise<void>;
  /** Adds attention items that depend on a feature's own records. */
  addTroubles(find: FindTrouble): void;
  close(): void;
}

export const unknownCluster = () => problemError({ code: "cluster.unknown" });
