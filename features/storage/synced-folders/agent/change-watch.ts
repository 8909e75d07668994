import { z } from "zod";
import { causeOf } from "@/features/storage/synced-folders/agent/cause-of";
import { ownCommand, peerCommand, requestLine } from "@/features/storage/synced-folders/agent/node-requests";
import { roundPaths } from "@/features/storage/synced-folders/agent/round-paths";
import { Session } from "@/features/storage/synced-folders/agent/session";
import type { Route } from "@/features/storage/synced-folders/agent/unison";
import { FileCounts } from "@/features/storage/synced-folders/model/file-counts";
import { ASK_FROM_FILES, type Side } from "@/features/storage/synced-folders/model/plan";

/** Scans get this share of a processor, or more where they would otherwise be too rare. */
const SCAN_SHARE = 0.003;
const SCAN_WITHIN_SECONDS = 60;
/** For what changes no file, such as the name of an owner. */
const FULL_ROUND_SECONDS = 3600;
const REOPEN_SECONDS = 60;
const POSTPONE_MAX_SECONDS = 5;
const EVERYTHING = "";

const changesSchema = z.object({
  paths: z.array(z.string()),
  files: z.number(),
  isWatched: z.boolean(),
  scanSeconds: z.number(),
});

export interface Scope {
  /** null: the whole folder. */
  paths: string[] | null;
  /** It also has the changes that the kernel does not report. */
  isComplete: boolean;
}

const now = (): number => performance.now() / 1000;

/** Decides which paths the next round with one peer compares. In any doubt, that is the whole folder. */
export class ChangeWatch {
  sessions: Record<Side, Session> | undefined;
  /** Nothing had changed for the last round. */
  wasIdle = false;
  /** Seconds from the last scan to the next. */
  scanPause = 0;
  readonly counts = new FileCounts();
  readonly #changed = new Set<string>();
  /** What a round writes on the peer is a change there. It is compared again, but starts no round before the next scan. */
  readonly #echoes = new Set<string>();
  #taken = new Set<string>();
  readonly #due = { open: 0, scan: 0, fullRound: 0 };
  #excludes = "";
  #ownFiles = 0;
  #isShrinking = false;
  #postponedAt: number | null = null;
  #wasEqual = false;
  #failure = "";

  constructor(private readonly onChange: () => void) {}

  /** null: files are being deleted. The round waits, so that it judges the deletion as a whole. */
  async nextScope(route: Route): Promise<Scope | null> {
    const { excludes } = route.settings;
    const isScanned = now() >= this.#due.scan;
    await this.#collect(route, isScanned);
    const isShrinking = this.#isShrinking;
    this.#isShrinking = false;
    if (isShrinking && this.#postpone() < POSTPONE_MAX_SECONDS) {
      if (isScanned) this.#due.scan = 0;
      return null;
    }
    this.#postponedAt = null;
    if (!this.#wasEqual || now() >= this.#due.fullRound || excludes.join() !== this.#excludes)
      this.#changed.add(EVERYTHING);
    this.#excludes = excludes.join();
    this.#taken = new Set(this.#changed);
    this.#changed.clear();
    if (this.#taken.size === 0 && !isScanned) return { paths: [], isComplete: false };
    const paths = roundPaths([...this.#taken, ...this.#echoes], excludes);
    this.#echoes.clear();
    if (!paths) this.#due.fullRound = now() + FULL_ROUND_SECONDS;
    return { paths, isComplete: isScanned || !paths };
  }

  /** Call it before a plan is reviewed. True: the round has caught only the beginning of a larger change. */
  async isOvertaken(route: Route): Promise<boolean> {
    await this.#collect(route, false);
    const isBurst = this.#changed.size > 0 && this.#changed.size + this.#taken.size >= ASK_FROM_FILES;
    return this.wasIdle && (isBurst || this.#isShrinking || this.#changed.has(EVERYTHING));
  }

  /** After a round that was overtaken. */
  putBack(): void {
    this.#postpone();
    this.#changed.add(EVERYTHING);
  }

  async finish(route: Route, isEqual: boolean): Promise<void> {
    this.#wasEqual = isEqual;
    this.wasIdle = isEqual && (this.#taken.size === 0 || route.paths?.length === 0);
    if (isEqual && route.paths?.length) await this.#collect(route, false, this.#taken);
  }

  open(route: Route): void {
    if (this.sessions || now() < this.#due.open) return;
    this.#due.open = now() + REOPEN_SECONDS;
    this.sessions = {
      self: new Session(ownCommand(route, "session"), this.onChange),
      peer: new Session(peerCommand(route, "session")),
    };
  }

  /** Returns the seconds that the round has waited. */
  #postpone(): number {
    this.wasIdle = false;
    this.#postponedAt ??= now();
    return now() - this.#postponedAt;
  }

  async #collect(route: Route, scans: boolean, written?: Set<string>): Promise<void> {
    const begun = now();
    const answers = await this.#askBoth(route, scans);
    if (!answers) return void this.#changed.add(EVERYTHING);
    const [self, peer] = answers;
    for (const path of self.paths) this.#changed.add(path);
    for (const path of peer.paths) (written?.has(path) ? this.#echoes : this.#changed).add(path);
    this.counts.note(begun, { self: self.files, peer: peer.files });
    this.#isShrinking ||= self.files < this.#ownFiles;
    this.#ownFiles = self.files;
    if (scans) {
      this.scanPause = Math.min(self.scanSeconds / SCAN_SHARE, SCAN_WITHIN_SECONDS);
      this.#due.scan = begun + this.scanPause;
    }
    if (!self.isWatched || !peer.isWatched) this.#due.scan = this.scanPause = 0;
  }

  async #askBoth(route: Route, scans: boolean) {
    const { sessions } = this;
    if (!sessions) return null;
    const ask = async (side: Side) => {
      const wasEqual = this.wasIdle;
      const request = { name: "changes", scans, announces: side === "self", wasEqual };
      return changesSchema.parse(await sessions[side].ask(requestLine(route, request)));
    };
    return Promise.all([ask("self"), ask("peer")]).catch((thrown) => {
      const failure = `${route.node}: rounds compare all files, because changes cannot be watched. ${causeOf(thrown)}`;
      if (failure !== this.#failure) console.error(failure);
      this.#failure = failure;
      for (const session of Object.values(sessions)) session.close();
      this.sessions = undefined;
      this.counts.clear();
      return null;
    });
  }
}
