import type { NodeState } from "@/protocol/console-state";
import type { Definition, Secrets } from "@/protocol/definition";
import type { FeatureOperationType, OperationType, RequestDraft, RequestOf } from "@/protocol/operation";
import type { Surroundings } from "@/protocol/surroundings";
import type { Clusters } from "@/server/clusters/clusters";
import type { LiveState } from "@/server/live/live-state";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import type { MoveParts } from "@/server/operations/executors/group-operations";
import type { ReplaceParts } from "@/server/operations/executors/replace-server";
import type { ServerParts } from "@/server/operations/executors/server-operations";
import type { ApprovalParts } from "@/server/operations/executors/set-approval";
import type { UpdateParts } from "@/server/operations/executors/update-agents";

/** Everything executors need besides the run. */
export type ExecutorParts = ClusterParts &
  MoveParts &
  ServerParts &
  UpdateParts &
  ApprovalParts &
  ReplaceParts & {
    forgetDeparture(serverId: string): Promise<void>;
    clusterMade(clusterId: string): void;
    /** Checks and executes another operation as a part of this one, whose rights must cover it. `name`: unique in this one. */
    perform(name: string, request: RequestDraft): Promise<void>;
    around(definition: Definition): Surroundings;
    /** What the console calls its clusters. */
    clusterNames(): string[];
    groupsOn(clusterId: string, node: string): string[];
    nodeState(clusterId: string, node: string): NodeState["state"] | null;
    hostnameOf(serverId: string): string;
    /** Whether the server last reported a corosync.conf. */
    hasCluster(serverId: string): boolean;
    nodesOf(clusterId: string): Promise<Participant[]>;
    secretsOf(clusterId: string): Promise<Secrets>;
    revisionSecrets: Clusters["revisionSecrets"];
    recordFenceTest: Clusters["recordFenceTest"];
    keepFenceCheck: Clusters["keepFenceCheck"];
    fenceChecksOf: Clusters["fenceChecksOf"];
    forgetFenceTest: Clusters["forgetFenceTest"];
  };

/** Only the result of a move is used: `{outageMs}`. */
export type Executor<T extends OperationType> = (
  run: OperationRun,
  request: RequestOf<T>,
  parts: ExecutorParts,
) => Promise<unknown>;

/** What checks of a request need. */
export type CheckParts = Pick<
  ExecutorParts,
  "definitions" | "participant" | "hostnameOf" | "around" | "clusterNames" | "namesAtWitness" | "stateOf"
>;

type StoredFor<T extends OperationType> =
  RequestOf<T> extends { clusterId: string } ? StoredDefinition : null;

/** Everything the console needs to know of one type of operation. Its schema is in protocol/operation.ts. */
export interface OperationKind<T extends OperationType> {
  execute: Executor<T>;
  /** Changes nothing: it may run beside changes, and can be cancelled before each check. */
  onlyLooks?: true;
  /**
   * May run beside a change: it does not change the definition, and may end what the change waits for, such as a failed
   * resource or a node that cannot be fenced.
   */
  isParallel?: true;
  /** Expects a silent node, so it does not wait for late agents. */
  isUrgent?: true;
  /** Once it has begun a job, a restarted console executes it again from the top (docs/internals/jobs.md). */
  isResumable?: true;
  /** Ids of the changed clusters and servers. By default the cluster of the request. */
  targets?(request: RequestOf<T>, live: LiveState): string[];
  /** The name of the object in lists. By default the device, resource, group, node or cluster of the request. */
  subject?(request: RequestOf<T>, hostnames: (serverIds: string[]) => string): string;
  /**
   * Refuses a request that is wrong by itself or by the definition, and names the field. The executor checks again when it
   * runs.
   */
  check?(request: RequestOf<T>, parts: CheckParts, stored: StoredFor<T>): void | Promise<void>;
  /** Throws what the executor would throw now before it changes anything. Dialogs show it before the click. */
  foresee?(request: RequestOf<T>, parts: ExecutorParts): void | Promise<void>;
}

/** Every type of operation. */
export type OperationKinds = { [T in OperationType]: OperationKind<T> };
/** Types that features add. */
export type FeatureOperationKinds = Pick<OperationKinds, FeatureOperationType>;
