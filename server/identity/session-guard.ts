import { createHash } from "node:crypto";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";
import type { Database } from "@/server/database/database";
import type { SignIn } from "@/server/identity/sign-in";
import type { SignedIn, StandingSessions } from "@/server/identity/standing-sessions";

/** For so long a session seen before is believed while the database is down. */
const BELIEVED_WITHOUT_DATABASE_MS = 10 * 60_000;
const KEPT_AT_MOST = 1000;

/** Who is asking: answered from the database each time, so that an ended session ends everywhere at once. */
export class SessionGuard {
  readonly #seen = new Map<string, { signedIn: SignedIn; checkedAt: number }>();

  constructor(
    private readonly signIn: SignIn,
    private readonly database: Database,
    private readonly sessions: StandingSessions,
  ) {}

  /** The session behind a Cookie header, or null. @throws ProblemError `database.down` when it cannot be known. */
  async find(cookie: string | null | undefined): Promise<SignedIn | null> {
    if (!cookie) return null;
    const key = createHash("sha256").update(cookie).digest("hex");
    if (this.database.state === "down") return this.#remembered(key);
    const found = await this.#read(cookie, key).catch(() => {
      this.database.require();
      throw new ProblemError({
        code: "database.down",
        message:
          "The console's database did not answer, so the session could not be checked. Try again in a moment.",
      });
    });
    if (!found) {
      this.#seen.delete(key);
      return null;
    }
    if (this.#seen.size >= KEPT_AT_MOST) this.#seen.clear();
    this.#seen.set(key, { signedIn: found, checkedAt: Date.now() });
    return found;
  }

  /** better-auth verifies a cookie once. Whether its session is still valid, and its rights, are read for each request. */
  async #read(cookie: string, key: string): Promise<SignedIn | null> {
    const id = this.#seen.get(key)?.signedIn.sessionId ?? (await this.#sessionIdOf(cookie));
    return id ? ((await this.sessions.find([id])).get(id) ?? null) : null;
  }

  async #sessionIdOf(cookie: string): Promise<string | undefined> {
    const headers = new Headers({ cookie });
    return (await this.signIn.api.getSession({ headers, query: { disableRefresh: true } }))?.session.id;
  }

  /** Like {@link find}, for what only signed-in users may do; it counts as use. @throws ProblemError `sign-in.needed` */
  async require(cookie: string | null | undefined): Promise<SignedIn> {
    const signedIn = await this.find(cookie);
    if (signedIn) {
      if (this.database.state === "up") await this.sessions.used(signedIn).catch(() => undefined);
      return signedIn;
    }
    throw signInNeeded();
  }

  /** A session may have ended: what was seen before is not believed any more until it is seen again. */
  forgetSeen(): void {
    this.#seen.clear();
  }

  #remembered(key: string): SignedIn {
    const seen = this.#seen.get(key);
    const now = Date.now();
    if (seen && seen.checkedAt > now - BELIEVED_WITHOUT_DATABASE_MS && seen.signedIn.expiresAt > now) {
      return seen.signedIn;
    }
    this.database.require();
    throw new Error("unreachable: the database is down");
  }
}

export const signInNeeded = () => problemError({ code: "sign-in.needed" });
