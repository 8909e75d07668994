import { parseDrbdEvent } from "@/features/storage/replicated-disks/agent/drbd-events";

/** Whether the cluster uses the copy of another node. `unmanaged`: the disk does not belong to the cluster. */
export type OtherNodesUse = "used" | "not-used" | "unmanaged" | "unknown";

/** This server, as the guard uses it. Tests pass a fake. */
export interface GuardedServer {
  /** Asks Pacemaker. */
  askOtherNodes(resource: string): Promise<OtherNodesUse>;
  /** Marks this server's copy as outdated: DRBD then refuses to use it. Returns whether DRBD did it. */
  outdate(resource: string): Promise<boolean>;
  /** Keeps the notes over a restart. */
  save(notes: Notes): Promise<void>;
}

/** Disks that were changed on both nodes, and whether this server's copy is the one that was in use. */
export type Notes = Record<string, { wasInUse: boolean }>;

/**
 * Pacemaker does not know that a disk was changed on both nodes: after a failover it would serve the other copy, and all
 * data written since would be missing. This guard therefore outdates the copy that is not in use, until an administrator
 * decides which copy to keep.
 */
export class SplitBrainGuard {
  #roles: Record<string, string | undefined> = {};
  /** Disks whose copy must be checked, because it may have to be outdated. */
  #undecided = new Set<string>();

  constructor(
    private readonly server: GuardedServer,
    private readonly notes: Notes,
  ) {}

  /** A line of `drbdsetup events2`. */
  async read(line: string): Promise<void> {
    const { about, values } = parseDrbdEvent(line);
    const { name, role, replication = "", helper } = values;
    if (!name) return;
    if (about === "resource" && role) {
      this.#roles[name] = role;
      if (Object.hasOwn(this.notes, name)) await this.#look(name);
    } else if (about === "helper" && helper?.endsWith("split-brain")) {
      // Often only one of the nodes gets as far as `split-brain`, so `initial-split-brain` counts too.
      if (!Object.hasOwn(this.notes, name)) await this.#note(name, false);
      // DRBD may still resolve it by the rules in its configuration, so an unused copy is checked a moment later.
      if (this.#roles[name] === "Primary") await this.#look(name);
      else this.#undecided.add(name);
    } else if (about === "peer-device" && isReplicating(replication) && Object.hasOwn(this.notes, name)) {
      // Somebody decided, and the copies are made equal.
      delete this.notes[name];
      this.#undecided.delete(name);
      await this.server.save(this.notes);
    }
  }

  /** Checks again what could not be decided or done. To be called regularly. */
  async retry(): Promise<void> {
    for (const resource of [...this.#undecided]) await this.#look(resource);
  }

  async #look(resource: string): Promise<void> {
    if (this.#roles[resource] === "Primary") {
      this.#undecided.delete(resource);
      if (!this.notes[resource]?.wasInUse) await this.#note(resource, true);
      return;
    }
    this.#undecided.add(resource);
    const elsewhere = await this.server.askOtherNodes(resource);
    if (elsewhere === "unknown") return;
    if (elsewhere === "not-used" && this.notes[resource]?.wasInUse) return; // until another node uses its copy
    if (elsewhere !== "unmanaged") {
      if (!(await this.server.outdate(resource))) return;
      await this.#note(resource, false);
    }
    this.#undecided.delete(resource);
  }

  async #note(resource: string, wasInUse: boolean): Promise<void> {
    this.notes[resource] = { wasInUse };
    await this.server.save(this.notes);
  }
}

/** DRBD 8.4 reports a connection as `Connected` already while it compares the copies, before it finds a split brain. */
const isReplicating = (replication: string) => /^(Established|Sync|PausedSync)/.test(replication);
