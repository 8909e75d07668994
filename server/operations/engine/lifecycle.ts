import type { Claim } from "@/compiler/applications/claim";
import type { Definition } from "@/protocol/definition";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

interface OfCluster {
  clusterId: string;
  before: Definition;
}
type Change = OfCluster & { after: Definition };

/** What happens to a cluster that concerns its applications. */
export interface LifecycleEvents {
  /** The server has the cluster's packages, and has not joined yet. */
  addNode: Change & { node: Participant };
  /** The node may be off. */
  evictNode: Change & { node: Participant };
  /** A server that was off when it left is back, and still has the cluster's configuration. Its agent runs `ClusterFollower.leave`. */
  cleanEvictedServer: { node: Participant };
  /** `isNewMachine`: false if the same machine has only joined the console again. */
  replaceServer: Change & { node: Participant; isNewMachine: boolean };
  /** An address of a node, or the name of a network or of the cluster. */
  changeAddresses: Change;
  /** `groups`: those whose monitors stop or resume. `node`: only there; null: on all nodes. */
  maintenance: OfCluster & { on: boolean; groups: string[]; node: string | null };
  /** All nodes leave, and their agents run `ClusterFollower.leave`. */
  destroy: OfCluster;
  /** The console forgets the cluster, which keeps running. */
  release: OfCluster;
  /** Only for the claim's own feature. The nodes have stopped its resources when the second half runs. */
  deleteApplication: Change & { claim: Claim; eraseData: boolean };
  /** Only for the claim's own feature: Go Back, an import or XML adds an application that is not set up on the nodes. */
  restoreApplication: Change & { claim: Claim };
}

/** The second half of a hook. It runs when the change is stored, so its failure rolls nothing back. */
export type Afterwards = () => Promise<void>;

/**
 * How a feature's applications follow their cluster. A hook runs before anything has changed, and refuses by throwing. The change
 * may still fail after it. Where the feature has nothing to do, it says why.
 */
export type Lifecycle<Parts> = {
  [Name in keyof LifecycleEvents]:
    | ((run: OperationRun, parts: Parts, event: LifecycleEvents[Name]) => Promise<Afterwards | undefined>)
    | { nothing: string };
};
