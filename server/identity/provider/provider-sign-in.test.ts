import { describe, expect, it, onTestFinished } from "vitest";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { ProviderVisitor } from "@/lab/stand/provider-visitor";
import { totpOf } from "@/lab/stand/totp";
import {
  consoleWithProvider,
  refusedWith,
  signIn,
} from "@/server/identity/provider/testing/console-with-provider";
import { newName } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

describe("signing in through an identity provider", { timeout: 60_000 }, () => {
  const scene = consoleWithProvider(LabIdentityProvider.start, () => new ProviderVisitor());
  const { visitor, invitationOf, withBoth, call, read, audited, disable } = scene;

  describe("lets in", () => {
    it("the invited who uses it instead of a password, once, with the role the console gave", async () => {
      const [name, login] = [newName(), "somebody@elsewhere.example"];
      const invitation = await invitationOf(name, { console: "operator", clusters: {} });
      const first = visitor();
      const arrived = await first.go(invitation, login);
      expect(arrived).toMatchObject({ status: 303, to: "/" });
      const { body } = await call(first.cookie(), "GET", "session");
      expect(body).toMatchObject({
        user: { name },
        rights: { console: "operator", clusters: {} },
        password: false,
        linked: true,
        provider: "Lab 身份",
        secondFactor: false,
      });
      expect((await audited("action=person.join"))[0]).toMatchObject({ user: name, outcome: "succeeded" });
      const late = await visitor().begin(invitation);
      expect([late.status, late.body.code]).toEqual([422, "invitation.not-valid"]);
      const again = visitor();
      expect((await again.go({ ...signIn, from: "/clusters?a=b" }, login)).to).toBe("/clusters?a=b");
      expect(await again.who()).toBe(name);
      expect((await audited("action=session.provider-sign-in"))[0]).toMatchObject({
        user: name,
        outcome: "succeeded",
        problem: null,
      });
      // No password lets in who has none.
      await expect(scene.tested.signIn(PASSWORD, name)).rejects.toThrow(/401/);
    });

    it("a person of a provider that does not decode the client's Basic credentials, such as Google", async () => {
      scene.provider.comparesLiterally = true;
      onTestFinished(() => {
        scene.provider.comparesLiterally = false;
      });
      const name = newName();
      expect((await visitor().go(await invitationOf(name), name)).to).toBe("/");
    });

    it("who linked an account from an open session, with the password again", async () => {
      const { name, login } = await withBoth();
      const elsewhere = visitor();
      expect((await elsewhere.go(signIn, login)).to).toBe("/");
      expect(await elsewhere.who()).toBe(name);
      expect((await audited("action=person.link-provider"))[0]).toMatchObject({
        user: name,
        outcome: "succeeded",
      });
      // And the password goes on to.
      await scene.tested.signIn(PASSWORD, name);
    });

    it("by a session like any other: its cookie, its row, its end", async () => {
      const { id, login } = await withBoth();
      const elsewhere = visitor();
      const { headers } = await elsewhere.go(signIn, login);
      const [session = ""] = headers.getSetCookie().filter((each) => each.includes("session_token"));
      for (const part of [/^__Host-understudy\./, /; Secure/, /; HttpOnly/, /; SameSite=Lax/, /; Path=\//])
        expect(session).toMatch(part);
      expect(session).not.toMatch(/domain/i);
      const rows = await read(`people/${id}/sessions`, elsewhere.cookie());
      expect(rows[0]).toMatchObject({ own: true, address: expect.stringMatching(/^203\.0\.113\./) });
      expect((rows[0].expiresAt - rows[0].createdAt) / 3600_000).toBeCloseTo(12, 2);
      await disable(id);
      expect(await elsewhere.who()).toBe(null);
    });

    it("no user with a second factor without its code", async () => {
      const { name, login, cookie, post } = await withBoth();
      const { body } = await post("/api/auth/two-factor/enable", { password: PASSWORD });
      await post("/api/auth/two-factor/verify-totp", { code: totpOf(body.totpURI) });
      expect(cookie()).toContain("session_token");
      const elsewhere = visitor();
      const before = await scene.prisma.session.count();
      expect((await elsewhere.go({ ...signIn, from: "/networks" }, login)).to).toBe(
        "/sign-in?step=code&from=%2Fnetworks",
      );
      expect([await elsewhere.who(), await scene.prisma.session.count()]).toEqual([null, before]);
      expect(elsewhere.cookie()).not.toContain("session_token");
      const code = totpOf(body.totpURI, Date.now() + 30_000);
      expect((await elsewhere.post("/api/auth/two-factor/verify-totp", { code })).status).toBe(200);
      expect(await elsewhere.who()).toBe(name);
    });
  });

  describe("lets nobody in", () => {
    it("whose account is not linked, whatever its name", async () => {
      const people = await scene.prisma.user.count();
      const stranger = visitor();
      for (const login of ["admin", "admin@console.invalid", "root"])
        expect(await stranger.go(signIn, login)).toMatchObject(refusedWith("provider.not-linked"));
      expect([await stranger.who(), await scene.prisma.user.count()]).toEqual([null, people]);
      expect((await audited("action=session.provider-sign-in"))[0]).toMatchObject({
        user: null,
        outcome: "refused",
        problem: "provider.not-linked",
      });
    });

    it("who is disabled: the answer is the same as for an unknown user, and the audit has the name", async () => {
      const { name, id, login } = await withBoth();
      await disable(id);
      const late = visitor();
      expect(await late.go(signIn, login)).toMatchObject(refusedWith("provider.not-linked"));
      expect(await late.who()).toBe(null);
      expect((await audited("action=session.provider-sign-in"))[0]).toMatchObject({
        user: name,
        outcome: "refused",
        problem: "provider.not-linked",
      });
    });

    it("who declines there", async () => {
      const { login } = await withBoth();
      expect(await visitor().go(signIn, login, true)).toMatchObject(refusedWith("provider.declined"));
    });

    it("a second time by the same answer, nor by its code under another state", async () => {
      const { login } = await withBoth();
      const mine = visitor();
      const { body } = await mine.begin(signIn);
      const address = await mine.browser.through(body.location, login);
      const cookie = mine.cookie();
      expect((await mine.back(address)).to).toBe("/");
      const thief = visitor(cookie);
      expect(await thief.back(address)).toMatchObject(refusedWith("provider.begin-again"));
      expect(await thief.who()).toBe(null);
      const other = visitor();
      const begun = await other.begin(signIn);
      const swapped = new URL(address);
      swapped.searchParams.set("state", new URL(begun.body.location).searchParams.get("state") ?? "");
      expect(await other.back(swapped.href)).toMatchObject(refusedWith("provider.wrong-answer"));
      expect(await other.who()).toBe(null);
    });

    it("in another browser than the one that left, and then in neither (a planted answer)", async () => {
      const { login } = await withBoth();
      const attacker = visitor();
      const { body } = await attacker.begin(signIn);
      const address = await attacker.browser.through(body.location, login);
      const victim = visitor();
      await victim.begin(signIn);
      expect(await victim.back(address)).toMatchObject(refusedWith("provider.begin-again"));
      expect(await attacker.back(address)).toMatchObject(refusedWith("provider.begin-again"));
      expect([await victim.who(), await attacker.who()]).toEqual([null, null]);
    });

    it.each([
      ["no state at all", "?code=x"],
      ["nothing", ""],
      ["a state of its own", "?code=x&state=y&iss=z"],
      ["a long one", `?state=${"x".repeat(5000)}`],
      ["an error of its own", "?error=%3Cscript%3E&error_description=%3Cscript%3E&state=x"],
    ])("who calls with %s", async (_, query) => {
      const { status, to, text } = await visitor().back(
        `${scene.tested.url}/api/auth/provider/callback${query}`,
      );
      expect({ status, to }).toEqual(refusedWith("provider.begin-again"));
      expect(text).not.toContain("script");
    });

    const now = () => Math.floor(Date.now() / 1000);
    it.each<[string, string, (claims: Record<string, unknown>) => Record<string, unknown>]>([
      ["another nonce", "provider.wrong-answer", (claims) => ({ ...claims, nonce: "x" })],
      ["no nonce", "provider.wrong-answer", ({ nonce: _, ...claims }) => claims],
      ["another issuer", "provider.wrong-answer", (claims) => ({ ...claims, iss: "https://evil.example" })],
      ["another audience", "provider.wrong-answer", (claims) => ({ ...claims, aud: "another-client" })],
      ["no subject", "provider.wrong-answer", ({ sub: _, ...claims }) => claims],
      ["an end that is past", "provider.clock", (claims) => ({ ...claims, exp: now() - 60 })],
      ["a begin that is to come", "provider.clock", (claims) => ({ ...claims, nbf: now() + 300 })],
    ])("by a token with %s", async (_, code, tamper) => {
      const { login } = await withBoth();
      scene.provider.tamper = tamper;
      const one = visitor();
      expect(await one.go(signIn, login)).toMatchObject(refusedWith(code));
      expect(await one.who()).toBe(null);
    });

    it("by a token that another key signed", async () => {
      const { login } = await withBoth();
      scene.provider.forge = true;
      const one = visitor();
      expect(await one.go(signIn, login)).toMatchObject(refusedWith("provider.wrong-answer"));
      expect(await one.who()).toBe(null);
    });

    it.each([
      ["provider.unreachable", 503, "<h1>down at 10.1.2.3</h1>"],
      ["provider.wrong-answer", 200, "<h1>not a token</h1>"],
      ["provider.wrong-answer", 400, '{"error":"invalid_client","error_description":"internal words"}'],
    ])("%s, when its answer is %d %s; nothing of that is told", async (code, status, body) => {
      const { login } = await withBoth();
      scene.provider.tokenAnswer = { status, body };
      const said = await visitor().go(signIn, login);
      expect(said).toMatchObject(refusedWith(code));
      expect(said.text).not.toMatch(/10\.1\.2\.3|not a token|internal words/);
    });
  });
});
