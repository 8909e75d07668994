import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import type { Rights } from "@/protocol/role-order";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

export const viewer: Rights = { console: "viewer", clusters: {} };
let names = 0;
export const newName = () => `person${++names}`;
export const signIn = { purpose: "sign-in" };
export const refusedWith = (code: string) => ({ status: 303, to: `/sign-in?problem=${code}` });

/** The lab's identity provider and its visitor. Tests pass them in, because only test files may import the lab. */
interface Provider {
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

/**
 * Starts a console and an identity provider for the tests of this file, and stops them at the end. `owner` is an owner's
 * session.
 */
export function consoleWithProvider<P extends Provider, V extends Visitor>(
  startProvider: () => Promise<P>,
  newVisitor: () => V,
) {
  let tested: ConsoleUnderTest;
  let provider: P;
  let owner: string;
  let directory: string;

  beforeAll(async () => {
    provider = await startProvider();
    directory = await mkdtemp(join(tmpdir(), "understudy-provider-"));
    tested = await ConsoleUnderTest.start({
      // Behind a proxy, cookies have their strict form and each visitor can have an own address.
      UNDERSTUDY_TLS: "proxy",
      ...(await provider.settingsIn(directory)),
      UNDERSTUDY_OIDC_NAME: "Lab 身份",
    });
    provider.serve(tested.url.replace("http:", "https:"));
    owner = await tested.signIn();
    await tested.confirmAll();
  }, 60_000);
  afterAll(async () => {
    await tested?.stop();
    await provider?.close();
    await rm(directory, { recursive: true });
  });
  afterEach(() => {
    provider.tamper = (claims) => claims;
    provider.forge = false;
    provider.tokenAnswer = null;
  });

  /** A person at a browser. `as`: the session cookie to begin with. */
  function visitor(as?: string) {
    const browser = newVisitor();
    const from = { "x-forwarded-for": `203.0.113.${++names % 250}` };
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
      return {
        status: answer.status,
        to: answer.headers.get("location"),
        headers: answer.headers,
        text: await answer.text(),
      };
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

  const invite = async (name: string, rights = viewer) => {
    const { body } = await tested.call("POST", "/api/v1/invitations", owner, { name, rights });
    return { purpose: "invitation", secret: String(body.path).split("#")[1] };
  };
  /** A person who accepted an invitation through the provider and has no password. */
  const withoutPassword = async (rights = viewer) => {
    const name = newName();
    const browser = visitor();
    expect((await browser.go(await invite(name, rights), name)).to).toBe("/");
    return { name, ...browser };
  };
  /** A person with a password who linked the provider's account `login`. */
  const withBoth = async (login = newName()) => {
    const name = newName();
    const browser = visitor(await tested.addPerson(owner, name, viewer));
    await tested.confirm(browser.cookie());
    expect(await browser.go({ purpose: "link" }, login)).toMatchObject({ to: "/provider?done=link" });
    return { name, login, ...browser };
  };
  const idOf = async (name: string): Promise<string> =>
    (await tested.parts.database.prisma.user.findUniqueOrThrow({ where: { username: name } })).id;
  const audited = async (action: string) =>
    (await tested.call("GET", `/api/v1/audit?action=${action}&limit=3`, owner)).body.entries;
  const sessionsNow = () => tested.parts.database.prisma.session.count();

  return {
    get tested() {
      return tested;
    },
    get provider() {
      return provider;
    },
    get owner() {
      return owner;
    },
    visitor,
    invite,
    withoutPassword,
    withBoth,
    idOf,
    audited,
    sessionsNow,
  };
}
