import type { ConsoleState } from "@/protocol/console-state";
import { patchBetween, type StatePatch } from "@/protocol/state-patch";
import { Throttle } from "@/server/live/throttle";
import { collectMs } from "@/server/load/limits";

const LONGEST_COLLECT_MS = 120;
/** While many browsers make a patch expensive. */
const STRETCH = { share: 0.2, longestMs: 200 };

type Change = (state: ConsoleState) => ConsoleState;

export interface VersionedPatch {
  version: number;
  patch: StatePatch;
  /** What it leads from and to, for those who may see only a part. */
  before: ConsoleState;
  after: ConsoleState;
}

/**
 * The one state every browser shows. A change becomes a patch with the next version at once, those soon after it
 * one more; a change that leaves everything as it was becomes none.
 */
export class LiveState {
  version = 1;
  #published: ConsoleState;
  #current: ConsoleState;
  readonly #patches = new Throttle(
    () => collectMs(Object.keys(this.#current.clusters).length, LONGEST_COLLECT_MS),
    () => this.#publish(),
    STRETCH,
  );
  readonly #deferred = new Set<Change>();
  readonly #listeners: ((patch: VersionedPatch) => void)[] = [];
  readonly #clusterListeners: ((clusters: ConsoleState["clusters"]) => void)[] = [];

  constructor(initial: ConsoleState) {
    this.#published = initial;
    this.#current = initial;
  }

  /** As browsers have it at {@link version}. */
  get published(): ConsoleState {
    return this.#published;
  }

  get current(): ConsoleState {
    for (const change of this.#deferred) {
      this.#deferred.delete(change);
      this.#current = change(this.#current);
    }
    return this.#current;
  }

  /** Of the current state, without the cost of applying lazy changes. */
  get operations(): ConsoleState["operations"] {
    return this.#current.operations;
  }

  /** Applies a frequent change only once before the state is next read or published. It must leave clusters and operations alone. */
  updateLazily(change: Change): void {
    this.#deferred.add(change);
    this.#patches.trigger();
  }

  /** `change` answers the new state and must not alter the old one. */
  update(change: Change): void {
    const before = this.#current;
    this.#current = change(before);
    if (this.#current.clusters !== before.clusters)
      for (const listener of this.#clusterListeners) listener(this.#current.clusters);
    if (this.#current === this.#published) return;
    this.#patches.trigger();
  }

  /** Called when a cluster's part of the state was replaced. */
  onClusters(listener: (clusters: ConsoleState["clusters"]) => void): void {
    this.#clusterListeners.push(listener);
  }

  onPatch(listener: (patch: VersionedPatch) => void): void {
    this.#listeners.push(listener);
  }

  /** Publishes now what is not published yet. */
  flush(): void {
    this.#patches.run();
  }

  #publish(): void {
    const [before, after] = [this.#published, this.current];
    const patch = patchBetween(before, after);
    this.#published = after;
    if (patch === null) return;
    this.version += 1;
    for (const listener of this.#listeners) listener({ version: this.version, patch, before, after });
  }
}
