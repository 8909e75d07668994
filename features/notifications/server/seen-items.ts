import type { Attention } from "@/protocol/attention";
import type { ClusterState } from "@/protocol/console-state";
import { groupBy } from "@/protocol/group-by";

/** An item that is missing for a shorter time has not ended: a node's report may lack it for a moment. */
const LINGERS_MS = 5000;
/** Time in which agents reconnect after a start of the console. Until then the state may be wrong. */
const STARTING_MS = 30_000;

export type Item = Pick<Attention, "id" | "level" | "about" | "phrase" | "causes" | "acknowledged"> & {
  /** When it began at this level; if it existed before the console started, the time of that start. */
  begin: number;
  /** It existed when the console started. */
  fromStart: boolean;
  /** The item that explains it, or the item itself. */
  root: Pick<Attention, "id" | "kind" | "about">;
  /** The groups that clients know: the main groups of its applications, or the one of a read-only address. */
  groups: readonly string[];
  /** It disappeared a moment ago and may come back, or another item about its object took its place. */
  lingers: boolean;
};

type Watchable = Pick<ClusterState, "state" | "attention" | "resources" | "applications">;
type Remembered = { item: Item; firstSeenAt: number; seenAt: number };

/** Remembers when each attention item of a cluster began, and which ones disappeared a moment ago. */
export class SeenItems {
  readonly #seen = new Map<string, Remembered>();
  #knownSince: number | null = null;

  constructor(private readonly startedAt: number) {}

  /** null: it is not known yet. */
  look(cluster: Watchable, now: number): Item[] | null {
    const isKnown = cluster.state !== "creating" && cluster.state !== "unknown";
    this.#knownSince = isKnown ? (this.#knownSince ?? now) : null;
    const byId = new Map(cluster.attention.map((item) => [item.id, item]));
    for (const item of cluster.attention) {
      const before = this.#seen.get(item.id);
      const seen = {
        ...item,
        begin: before ? (before.item.level === item.level ? before.item.begin : now) : (item.since ?? now),
        fromStart: before?.item.fromStart ?? now - this.startedAt < STARTING_MS,
        root: byId.get(item.causedBy ?? "") ?? item,
        groups: groupsOf(item, cluster),
        lingers: false,
      };
      this.#seen.set(item.id, { item: seen, firstSeenAt: before?.firstSeenAt ?? now, seenAt: now });
    }
    const byObject = groupBy(this.#seen.values(), ({ item: { about } }) => `${about.kind} ${about.name}`);
    for (const [id, gone] of this.#seen) {
      if (gone.seenAt === now) continue;
      gone.item.lingers = true;
      const { kind, name } = gone.item.about;
      if (byObject.get(`${kind} ${name}`)?.some((other) => replaces(other, gone, now))) continue;
      // While no node reports the cluster, items stay: nobody knows whether they have ended.
      if (isKnown && now - gone.seenAt > LINGERS_MS) this.#seen.delete(id);
    }
    const isSettled = this.#knownSince !== null && now - this.#knownSince > LINGERS_MS;
    if (now - this.startedAt < STARTING_MS && !isSettled) return null;
    return [...this.#seen.values()].map(({ item }) => item);
  }
}

/** A risk is not over if it became another problem of the same object: a disk that was filling is now full. */
const replaces = ({ item, firstSeenAt, seenAt }: Remembered, gone: Remembered, now: number): boolean =>
  gone.item.level === "at-risk" &&
  item.level !== "notice" &&
  seenAt === now &&
  firstSeenAt >= gone.seenAt &&
  firstSeenAt - gone.seenAt <= LINGERS_MS;

function groupsOf({ about: { kind, name }, applications = [] }: Attention, cluster: Watchable): string[] {
  const own = kind === "group" ? name : kind === "resource" ? cluster.resources[name]?.group : null;
  const endpoints = cluster.applications[applications[0] ?? ""]?.endpoints ?? [];
  return own && endpoints.some(({ group, isReadOnly }) => isReadOnly && group === own) ? [own] : applications;
}
