import { z } from "zod";
import { causeOf } from "@/features/storage/synced-folders/agent/cause-of";
import { ownCommand, peerCommand, requestLine } from "@/features/storage/synced-folders/agent/node-requests";
import { parentsOf, roundPaths } from "@/features/storage/synced-folders/agent/round-paths";
import { Session } from "@/features/storage/synced-folders/agent/session";
import type { Route } from "@/features/storage/synced-folders/agent/unison";
import {
  ASK_FROM_FILES,
  type Change,
  effectOn,
  type Side,
} from "@/features/storage/synced-folders/model/plan";

/** Scans get this share of a processor, or more where they would otherwise be too rare. */
const SCAN_SHARE = 0.003;
const SCAN_WITHIN_SECONDS = 60;
/** For what changes no file, such as the name of an owner. */
const FULL_ROUND_SECONDS = 3600;
const REOPEN_SECONDS = 60;
/** Beyond the pause between rounds. */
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
  readonly #changed = new Set<string>();
  /** What a round writes on the peer is a change there. It is compared again, but starts no round before the next scan. */
  readonly #echoes = new Set<string>();
  #taken = new Set<string>();
  #written = new Set<string>();
  readonly #due = { open: 0, scan: 0, fullRound: 0 };
  #excludes = "";
  #ownFiles = 0;
  #isShrinking = false;
  #finishedAt = 0;
  #isAsking = false;
  #wasEqual = false;
  #failure = "";

  constructor(
    private readonly onChange: () => void,
    private readonly stopping: AbortSignal,
  ) {
    // Indexing can take all the time that the last round has.
    stopping.addEventListener("abort", () => {
      if (this.#isAsking) this.#close();
    });
  }

  /** null: the last round is due, or files are being deleted. The round then waits, so that it judges the deletion as a whole. */
  async nextScope(route: Route): Promise<Scope | null> {
    const { excludes, pauseSeconds } = route.settings;
    const isScanned = now() >= this.#due.scan;
    await this.#collect(route, isScanned);
    if (this.stopping.aborted) return null;
    const isShrinking = this.#isShrinking;
    this.#isShrinking = false;
    if (isShrinking && now() - this.#finishedAt < pauseSeconds + POSTPONE_MAX_SECONDS) {
      this.wasIdle = false;
      if (isScanned) this.#due.scan = 0;
      return null;
    }
    this.#written.clear();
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
  async isOvertaken(route: Route, plan: Change[]): Promise<boolean> {
    if (!route.paths) return false;
    this.#written = new Set(plan.filter(({ target }) => target === "peer").map(({ path }) => path));
    await this.#collect(route, false);
    if (plan.some((change) => this.#isPartOfMore(change))) return true;
    const isBurst = this.#changed.size > 0 && this.#changed.size + this.#taken.size >= ASK_FROM_FILES;
    return this.wasIdle && (isBurst || this.#isShrinking || this.#changed.has(EVERYTHING));
  }

  /** After a round that was overtaken. The next one is full, so it cannot be overtaken. */
  putBack(): void {
    this.wasIdle = false;
    this.#changed.add(EVERYTHING);
  }

  async finish(route: Route, isEqual: boolean): Promise<void> {
    this.#wasEqual = isEqual;
    this.wasIdle = isEqual && (this.#taken.size === 0 || route.paths?.length === 0);
    if (isEqual && route.paths?.length) await this.#collect(route, false, this.#written);
    this.#finishedAt = now();
  }

  open(route: Route): void {
    if (this.sessions || this.stopping.aborted || now() < this.#due.open) return;
    this.#due.open = now() + REOPEN_SECONDS;
    this.sessions = {
      self: new Session(ownCommand(route, "session"), this.onChange),
      peer: new Session(peerCommand(route, "session")),
    };
  }

  #close(): void {
    for (const session of Object.values(this.sessions ?? {})) session.close();
    this.sessions = undefined;
  }

  /** A deletion while more files vanish, or of a path that may have been renamed since the round began. */
  #isPartOfMore(change: Change): boolean {
    if (!change.target || effectOn(change.target, change) !== "deleted") return false;
    if (this.#isShrinking) return true;
    return [EVERYTHING, ...parentsOf(change.path), change.path].some((path) => this.#changed.has(path));
  }

  async #collect(route: Route, scans: boolean, written?: Set<string>): Promise<void> {
    const begun = now();
    const answers = await this.#askBoth(route, scans);
    if (!answers) return void this.#changed.add(EVERYTHING);
    const [self, peer] = answers;
    for (const path of self.paths) this.#changed.add(path);
    for (const path of peer.paths) (written?.has(path) ? this.#echoes : this.#changed).add(path);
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
    if (!sessions || this.stopping.aborted) return null;
    const { excludes } = route.settings;
    const ask = async (side: Side) => {
      const wasEqual = this.wasIdle && this.#changed.size === 0;
      const request = { name: "changes", scans, announces: side === "self", wasEqual, excludes };
      return changesSchema.parse(await sessions[side].ask(requestLine(route, request)));
    };
    this.#isAsking = true;
    try {
      return await Promise.all([ask("self"), ask("peer")]);
    } catch (thrown) {
      const failure = `${route.node}: rounds compare all files, because changes cannot be watched. ${causeOf(thrown)}`;
      if (failure !== this.#failure && !this.stopping.aborted) console.error(failure);
      this.#failure = failure;
      this.#close();
      return null;
    } finally {
      this.#isAsking = false;
    }
  }
}
