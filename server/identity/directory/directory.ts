import { Mutex } from "@/common/mutex";
import type { DirectoryState } from "@/protocol/directory";
import { problemError } from "@/protocol/phrase";
import { type Problem, toProblem } from "@/protocol/problem";
import { includesRights } from "@/protocol/role-order";
import type { Admitted, DirectoryPeople } from "@/server/identity/directory/directory-people";
import type { DirectoryPerson, DirectoryReader } from "@/server/identity/directory/directory-reader";
import type { DirectoryServers } from "@/server/identity/directory/directory-servers";
import { entitlementOf, refused } from "@/server/identity/directory/entitlement";
import type { SettingsStore, StoredSettings } from "@/server/identity/directory/settings-store";
import type { Log } from "@/server/log";

export const CHECK_EVERY_MS = 60_000;

/** `refusal`: the code for the audit. */
export type Admission = { userId: string; name: string } | { refusal: string };

/** Sign-in with LDAP or Active Directory, and the check that keeps rights in step with it. */
export class Directory {
  #lastCheck: DirectoryState["lastCheck"] = null;
  readonly #checking = new Mutex();

  constructor(
    readonly store: SettingsStore,
    readonly servers: DirectoryServers,
    private readonly people: DirectoryPeople,
    private readonly log: Log,
  ) {}

  get lastCheck(): DirectoryState["lastCheck"] {
    return this.#lastCheck;
  }

  /** Whether a sign-in with this name is the directory's. A local person's password is never sent there. */
  async handles(name: string): Promise<boolean> {
    if (/[\p{Cc}\p{Cs}]/u.test(name)) return false;
    return (await this.store.read()) !== null && !(await this.people.isLocal(name));
  }

  /** Checks name and password, and creates or updates the user. */
  async signIn(name: string, password: string): Promise<Admission> {
    try {
      return await this.#use(async (reader, { groups }) => {
        const person = await reader.personNamed(name);
        if (!person) return { refusal: "password.wrong" };
        const wrong = await reader.connection.bind(person.dn, password);
        if (wrong) return { refusal: bindProblems[wrong] };
        const given = entitlementOf(person, groups);
        const known = await this.people.find({ entryId: person.id });
        if (!known && given.refusal) return { refusal: `directory.refused-${given.refusal}` };
        const { userId } = known ?? (await this.people.add(person));
        const { refusal, name: shown } = await this.people.apply(userId, given, person.dn);
        return refusal ? { refusal: `directory.refused-${refusal}` } : { userId, name: shown };
      });
    } catch (thrown) {
      // An ambiguous name is no outage. Only the audit tells it from an unknown one.
      if (toProblem(thrown).code === "directory.ambiguous") return { refusal: "directory.ambiguous" };
      throw this.#unavailable(thrown);
    }
  }

  /** Whether this is the directory password of a user who still has access. @throws ProblemError `directory.unavailable` */
  async isPasswordOf(userId: string, password: string): Promise<boolean> {
    const link = await this.people.find({ userId });
    if (!link) return false;
    return this.#use(async (reader, { groups }) => {
      const person = await reader.personWithId(link.entryId);
      const { refusal } = await this.people.apply(userId, entitlementOf(person, groups), person?.dn);
      return person !== null && !refusal && (await reader.connection.bind(person.dn, password)) === null;
    }).catch((thrown: unknown) => {
      throw this.#unavailable(thrown);
    });
  }

  /** Compares all admitted people with the directory. Checks run in turn, so the newest settings are applied last. */
  check(): Promise<void> {
    return this.#checking.run(async () => {
      const problem = await this.#checkEverybody().then(
        () => null,
        (thrown: unknown): Problem => toProblem(thrown),
      );
      if (problem && problem.code !== this.#lastCheck?.problem?.code)
        this.log.warn({ problem }, "the directory's people could not be checked");
      this.#lastCheck = { at: Date.now(), problem };
    });
  }

  /** Only a complete answer about a person changes that person. */
  async #checkEverybody(): Promise<void> {
    if ((await this.store.read()) === null) {
      for (const { userId } of await this.people.admitted()) await this.people.apply(userId, refused("off"));
      return;
    }
    await this.#use(async (reader, { groups }) => {
      const failures = await this.#readAdmitted(reader, ({ userId }, person) =>
        this.people.apply(userId, entitlementOf(person, groups), person?.dn),
      );
      if (failures.length > 0) throw failures[0];
    });
  }

  /** The people who would lose a role if the reader's settings and these groups were saved, and why others could not be read. */
  async whoWouldLose(
    reader: DirectoryReader,
    groups: StoredSettings["groups"],
  ): Promise<{ names: string[]; failures: unknown[] }> {
    const names: string[] = [];
    const failures = await this.#readAdmitted(reader, ({ name, rights }, person) => {
      if (!includesRights(entitlementOf(person, groups).rights, rights)) names.push(name);
    });
    return { names: names.sort(), failures };
  }

  /** Returns the failures: one entry that cannot be read must not protect the others. */
  async #readAdmitted(
    reader: DirectoryReader,
    take: (admitted: Admitted, person: DirectoryPerson | null) => unknown,
  ): Promise<unknown[]> {
    const failures: unknown[] = [];
    for (const admitted of await this.people.admitted()) {
      try {
        await take(admitted, await reader.personWithId(admitted.entryId));
      } catch (thrown) {
        if (toProblem(thrown).code === "directory.unreachable") throw thrown;
        failures.push(thrown);
      }
    }
    return failures;
  }

  async #use<T>(work: (reader: DirectoryReader, settings: StoredSettings) => Promise<T>): Promise<T> {
    const settings = await this.store.read();
    if (!settings) throw problemError({ code: "directory.unavailable" });
    return this.servers.use(await this.store.withPassword(settings), (reader) => work(reader, settings));
  }

  /** The cause names servers and entries, so only the log and owners get it. */
  #unavailable(thrown: unknown): unknown {
    const problem = toProblem(thrown);
    if (!problem.code.startsWith("directory.")) return thrown;
    this.log.warn({ problem }, "a password could not be checked in the directory");
    return problemError({ code: "directory.unavailable" });
  }
}

const bindProblems = {
  wrong: "password.wrong",
  expired: "directory.password-expired",
  blocked: "directory.account-blocked",
} as const;
