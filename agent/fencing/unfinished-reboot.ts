import { readFile } from "node:fs/promises";
import { z } from "zod";
import { writeAtomically } from "@/agent/write-atomically";
import type { ClusterView } from "@/protocol/cluster-view";

/** Long enough for a slow server to boot. Later, somebody may be working on the other server. */
export const VALID_MS = 30 * 60_000;
export const RETRY_MS = 15_000;

const noteSchema = z.object({ node: z.string(), at: z.number() });
type Note = z.infer<typeof noteSchema>;

/**
 * Two nodes that fence each other can both lose power before their fence agents send "on". The node that starts first then
 * waits for the other forever. So each node keeps a note on disk while Pacemaker reboots the other, and finishes that reboot
 * if it starts alone with the note.
 */
export class UnfinishedReboot {
  /** undefined: the file was not read yet. */
  #note: Note | null | undefined;
  #triedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly file: string,
    private readonly switchOn: (node: string) => Promise<void>,
  ) {}

  /** Call it with each view, one call at a time. A failed `switchOn` is thrown, and retried by a later call. */
  async follow({ membership, pacemaker, nodeName }: ClusterView, now: number): Promise<void> {
    if (!membership || !pacemaker) return;
    if (this.#note === undefined) this.#note = await this.#read();
    const other = pacemaker.nodes.length === 2 && pacemaker.nodes.find(({ name }) => name !== nodeName);
    if (!other || membership.members.length > 1) return this.#keep(null);
    const requests = pacemaker.fencing.filter(({ target }) => target === other.name);
    if (membership.quorate) {
      const pending = requests.filter(({ status }) => status === "pending");
      const isRebooting =
        pending.length > 0 &&
        pending.every(
          ({ action, client }) => action === "reboot" && client?.startsWith("pacemaker-controld"),
        );
      return this.#keep(isRebooting ? (this.#note ?? { node: other.name, at: now }) : null);
    }
    if (!this.#note) return;
    // Pacemaker does not fence without quorum: a request since the start comes from a person, who decides from now on.
    if (this.#note.node !== other.name || requests.length > 0 || Math.abs(now - this.#note.at) > VALID_MS)
      return this.#keep(null);
    if (Math.abs(now - this.#triedAt) < RETRY_MS) return;
    this.#triedAt = now;
    await this.switchOn(other.name);
    await this.#keep(null);
  }

  #read(): Promise<Note | null> {
    return readFile(this.file, "utf8")
      .then((text) => noteSchema.parse(JSON.parse(text)))
      .catch(() => null);
  }

  async #keep(note: Note | null): Promise<void> {
    if (note === this.#note) return;
    // Removing the file would not survive a power cut without a sync of its folder.
    await writeAtomically(this.file, JSON.stringify(note), 0o600);
    this.#note = note;
  }
}
