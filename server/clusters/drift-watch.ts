import { createHash } from "node:crypto";
import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { Allowance } from "@/protocol/allowance";
import type { ConfigurationChange } from "@/protocol/configuration-change";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition, Secrets } from "@/protocol/definition";
import { toProblem } from "@/protocol/problem";
import type { AgentHub } from "@/server/agents/agent-hub";
import { builtWorker } from "@/server/built-worker";
import { cibComparer, SHOWN_MAX } from "@/server/clusters/compare-cib";
import type { StoredCluster } from "@/server/clusters/definition-store";
import type { PacedQueue } from "@/server/load/paced-queue";
import type { Log } from "@/server/log";

export type Drift = NonNullable<ClusterState["drift"]>;

/** XML tags that are compared for one cluster. A large CIB that changes all the time is compared less often. */
const COMPARE_RATE = { perSecond: 200, burst: 4000 };
/** A long text without tags must not be free. */
const CHARACTERS_PER_TAG = 200;

interface Parts {
  hub: Pick<AgentHub, "runTask">;
  secrets(clusterId: string): Promise<Secrets>;
  /** While an operation of ours runs the live configuration is on its way. */
  isBusy(clusterId: string): boolean;
  changed(clusterId: string): void;
  /** After a restart, all clusters are due at once. */
  queue: PacedQueue;
  log: Log;
}

/** A connected node with the SHA-256 of its corosync.conf. */
export interface NodeConf {
  node: string;
  serverId: string;
  digest: string | null;
}

/**
 * Notices what other tools change: whenever a cluster's epoch or a node's corosync.conf is not the one that was looked
 * at, it is read and compared with what was decided.
 */
export class DriftWatch {
  readonly #looked = new Map<string, { at: string; drift: Drift | null }>();
  /** By cluster id. Our own changes start a new one, so that their result is compared at once. */
  readonly #allowances = new Map<string, Allowance>();
  readonly #looking = new Set<string>();
  readonly #compare = cibComparer(builtWorker("drift"));

  constructor(private readonly parts: Parts) {}

  /** What was found last; null: no difference, or not looked yet. */
  of(clusterId: string): Drift | null {
    return this.#looked.get(clusterId)?.drift ?? null;
  }

  forget(clusterId: string): void {
    this.#looked.delete(clusterId);
    this.#allowances.delete(clusterId);
    this.parts.queue.remove(clusterId);
  }

  /** Called with each new state; looks when there may be something new. */
  consider(cluster: StoredCluster, state: ClusterState, confs: NodeConf[]): void {
    const { id, revision, definition } = cluster;
    const { queue, isBusy, log } = this.parts;
    if (isBusy(id)) this.#allowances.delete(id);
    const isDue = !this.#looking.has(id) && !this.#allowances.get(id)?.waitMs;
    const canLook = state.epoch !== null && !state.creation && isDue && !isBusy(id);
    const at = JSON.stringify([state.epoch, revision, confs]);
    const serverId = definition.nodes.find(({ name }) => name === state.seenBy)?.serverId;
    if (!canLook || !serverId || this.#looked.get(id)?.at === at) queue.remove(id);
    else
      queue.add(id, () => {
        this.#looking.add(id);
        this.#look(cluster, serverId, at, confs)
          .catch((error) => log.warn({ error, cluster: id }, "drift could not be looked for"))
          .finally(() => this.#looking.delete(id));
      });
  }

  async #look(
    { id, definition }: StoredCluster,
    serverId: string,
    at: string,
    confs: NodeConf[],
  ): Promise<void> {
    const [{ xml }, secrets, inConfs] = await Promise.all([
      this.parts.hub.runTask(serverId, "cib.read", {}),
      this.parts.secrets(id),
      this.#confChanges(definition, confs),
    ]);
    if (this.parts.isBusy(id)) return;
    const allowance = this.#allowances.get(id) ?? new Allowance(COMPARE_RATE);
    this.#allowances.set(id, allowance);
    allowance.spend(Math.max(xml.split("<").length, xml.length / CHARACTERS_PER_TAG));
    const inCib = await this.#compare({ definition, secrets, xml });
    const count = inConfs.length + inCib.count;
    const changes = [...inConfs, ...inCib.changes].slice(0, SHOWN_MAX);
    const drift = count === 0 ? null : { since: this.of(id)?.since ?? Date.now(), count, changes };
    this.#looked.set(id, { at, drift });
    this.parts.changed(id);
  }

  /** What differs in the nodes' corosync.conf; only files with another digest are read. */
  async #confChanges(definition: Definition, confs: NodeConf[]): Promise<ConfigurationChange[]> {
    const { corosyncConf } = compile(definition, "masked");
    const decided = createHash("sha256").update(corosyncConf).digest("hex");
    const found = await Promise.all(
      confs
        .filter(({ digest }) => digest !== decided && digest !== null)
        .map(async ({ node, serverId }) => {
          const { corosyncConf: theirs } = await this.parts.hub.runTask(
            serverId,
            "cluster.read-configuration",
            {},
          );
          return changesOnNode(`${node}: corosync.conf`, corosyncConf, theirs);
        }),
    );
    return found.flat();
  }
}

function changesOnNode(object: string, ours: string, theirs: string): ConfigurationChange[] {
  try {
    return confChanges(object, ours, theirs);
  } catch (thrown) {
    // A file that cannot be read at all is told with the reason.
    const { message } = toProblem(thrown);
    return [{ object, element: "corosync.conf", what: "changed", field: null, ours: null, theirs: message }];
  }
}
