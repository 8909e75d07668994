import { afterAll, afterEach, beforeAll, expect } from "vitest";
import type { Rights } from "@/protocol/role-order";
import { consoleWithOwner, newName } from "@/server/identity/testing/console-with-people";
import type { Log } from "@/server/log";
import { suiteFolder } from "@/server/start/testing/test-folders";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

let visitors = 0;
export const signIn = { purpose: "sign-in" };
export const refusedWith = (code: string) => ({ status: 303, to: `/sign-in?problem=${code}` });

/** The lab's identity provider and its visitor. Tests pass them in, because only test files may import the lab. */
export interface Provider {
  tamper: (claims: Record<string, unknown>) => Record<string, unknown>;
  forge: boolean;
  tokenAnswer: { status: number; body: string } | null;
  settingsIn(directory: string): Promise<Record<string, string>>;
  serve(consoleUrl: string): void;
  close(): Promise<void>;
}
interface Visitor {
  ask(url: string, options?: RequestInit & { headers?: Record<string, string> }): Promise<Response>;
  cookieFor(url: string): string;
  take(url: string, cookies: string): void;
  through(location: string, login: string, decline?: boolean): Promise<string>;
}

/** Starts a console and an identity provider, which answers 503 at first. */
export function consoleWithSilentProvider<P extends Provider>(
  startProvider: () => Promise<P>,
  settings = {},
  log?: Log,
) {
  const folder = suiteFolder();
  const scene = consoleWithOwner(async (): Promise<ConsoleUnderTest> => {
    scene.provider = await startProvider();
    return ConsoleUnderTest.start({ ...(await scene.provider.settingsIn(folder)), ...settings }, log);
  }) as ReturnType<typeof consoleWithOwner> & { provider: P };
  afterAll(() => scene.provider?.close());
  return scene;
}

/** Starts a console and a serving identity provider for the tests of this file. */
export function consoleWithProvider<P extends Provider, V extends Visitor>(
  startProvider: () => Promise<P>,
  newVisitor: () => V,
) {
  // Behind a proxy, cookies have their strict form and each visitor can have an own address.
  const settings = { UNDERSTUDY_TLS: "proxy", UNDERSTUDY_OIDC_NAME: "Lab 身份" };
  const scene = consoleWithSilentProvider(startProvider, settings);
  beforeAll(() => scene.provider.serve(scene.tested.url.replace("http:", "https:")));
  afterEach(() => {
    scene.provider.tamper = (claims) => claims;
    scene.provider.forge = false;
    scene.provider.tokenAnswer = null;
  });

  /** A person at a browser. `as`: the session cookie to begin with. */
  function visitor(as?: string) {
    const { tested } = scene;
    const browser = newVisitor();
    const from = { "x-forwarded-for": `203.0.113.${++visitors % 250}` };
    if (as) browser.take(tested.url, as);
    const post = async (path: string, body: unknown, headers: Record<string, string> = {}) => {
      const answer = await browser.ask(`${tested.url}${path}`, {
        method: "POST",
        body: JSON.stringify(body),
        headers: { "content-type": "application/json", origin: tested.url, ...from, ...headers },
      });
      return { status: answer.status, headers: answer.headers, body: await answer.json() };
    };
    const begin = (body: object, headers = {}) => post("/api/auth/provider", body, headers);
    /** Follows the provider's redirect back to the console. */
    const back = async (address: string) => {
      const answer = await browser.ask(address.replace("https:", "http:"), { headers: from });
      const { status, headers } = answer;
      return { status, headers, to: headers.get("location"), text: await answer.text() };
    };
    /** The whole way through the provider. Returns the console's answer. */
    const go = async (body: object, login: string, decline = false) => {
      const begun = await begin(body);
      expect(begun.status, JSON.stringify(begun.body)).toBe(200);
      return back(await browser.through(begun.body.location, login, decline));
    };
    /** The name of the signed-in person; null: not signed in. */
    const who = async (): Promise<string | null> => {
      const { status, body } = await tested.call("GET", "/api/v1/session", cookie());
      return status === 200 ? body.user.name : null;
    };
    const cookie = () => browser.cookieFor(tested.url);
    return { browser, begin, back, go, who, cookie, post };
  }

  const invitationOf = async (name = newName(), rights?: Rights) => ({
    purpose: "invitation",
    secret: (await scene.invite(name, rights)).secret,
  });
  /** A signed-in browser user with a confirmed password. */
  const withPassword = async () => {
    const { name, id, cookie } = await scene.person();
    await scene.tested.confirm(cookie);
    return { name, id, ...visitor(cookie) };
  };
  /** A person who accepted an invitation through the provider and has no password. */
  const withoutPassword = async () => {
    const name = newName();
    const browser = visitor();
    expect((await browser.go(await invitationOf(name), name)).to).toBe("/");
    return { name, id: await scene.idOf(name), ...browser };
  };
  /** A person with a password who linked the provider's account `login`. */
  const withBoth = async () => {
    const [person, login] = [await withPassword(), newName()];
    expect((await person.go({ purpose: "link" }, login)).to).toBe("/provider?done=link");
    return { ...person, login };
  };

  return Object.assign(scene, { visitor, invitationOf, withPassword, withoutPassword, withBoth });
}
