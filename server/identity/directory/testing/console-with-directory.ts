import { afterAll, beforeAll, beforeEach, expect, vi } from "vitest";
import type { DirectoryDraft, GroupRole } from "@/protocol/directory";
import { CHECK_EVERY_MS } from "@/server/identity/directory/directory";
import { bearerOf, consoleWithCluster, everywhere } from "@/server/identity/testing/console-with-people";
import { createLog } from "@/server/log";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

export const SECRET = "pässword of the 目录";
let count = 0;
const unique = (prefix: string) => `${prefix}${++count}`;

/** The lab's LDAP server. Tests pass it in, because only test files may import the lab. */
interface Server {
  settings(): DirectoryDraft;
  addPerson(uid: string, password: string): Promise<string>;
  addGroup(cn: string, members: string[]): Promise<string>;
  resume(): Promise<void>;
  close(): Promise<void>;
}

/** Starts a console and an LDAP server for the tests of this file. `owner` is a local owner's session. */
export function consoleWithDirectory<S extends Server>(startServer: () => Promise<S>) {
  const logged: string[] = [];
  let minutely: (() => void)[] = [];

  const scene = consoleWithCluster(async () => {
    const timers = vi.spyOn(globalThis, "setInterval");
    const log = createLog("trace", { write: (line: string) => void logged.push(line) });
    // Behind a proxy each request can have its own address, so that the guess limit counts only where a test wants it.
    const tested = await ConsoleUnderTest.start({ UNDERSTUDY_TLS: "proxy" }, log);
    minutely = timers.mock.calls.filter(([, ms]) => ms === CHECK_EVERY_MS).map(([job]) => job);
    timers.mockRestore();
    return tested;
  }) as ReturnType<typeof consoleWithCluster> & { ldap: S };
  beforeAll(async () => {
    scene.ldap = await startServer();
  }, 60_000);
  beforeEach(() => scene.ldap.resume());
  afterAll(() => scene.ldap?.close());

  const put = (changes: object) =>
    scene.asOwner("PUT", "directory", { ...scene.ldap.settings(), ...changes });

  async function save(groups: GroupRole[], changes: Partial<DirectoryDraft> = {}): Promise<void> {
    const { status, body } = await put({ groups, ...changes });
    expect(status, JSON.stringify(body)).toBe(200);
  }

  const post = (path: string, body: object, cookie = "", from = `203.0.113.${++count % 250}`) =>
    scene.postAuth(path, body, cookie, { "x-forwarded-for": from });
  const signIn = (username: string, password = SECRET, from?: string) =>
    post("sign-in/username", { username, password }, "", from);

  /** null: this cookie or token opens nothing. */
  async function who(as: string) {
    const { status, body } = await scene.call(as, "GET", "session");
    return status === 200 ? body : null;
  }

  /** A signed-in person, whose group is the only one with a role. */
  async function member(role: GroupRole["role"] = "operator", name = unique("pat")) {
    const dn = await scene.ldap.addPerson(name, SECRET);
    const group = await scene.ldap.addGroup(unique("group"), [dn]);
    await save([{ group, clusterId: null, role }]);
    const { cookie } = await signIn(`${name}@example.org`);
    return { name, dn, group, cookie, id: String((await who(cookie)).user.id) };
  }

  async function tokenOf(cookie: string): Promise<string> {
    await scene.call(cookie, "POST", "session/confirmations", { password: SECRET });
    const token = bearerOf(await scene.makeToken(cookie, { rights: everywhere("viewer") }));
    expect(await who(token)).not.toBeNull();
    return token;
  }

  const lastAudited = async (action: string) => (await scene.audited(`action=${action}&limit=1`))[0];
  /** Runs the console's jobs that are due every minute. */
  const passMinute = () => {
    for (const job of minutely) job();
  };

  return { scene, logged, put, save, post, signIn, who, member, tokenOf, lastAudited, passMinute };
}
