import { describe, expect, it } from "vitest";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { ProviderVisitor } from "@/lab/stand/provider-visitor";
import {
  consoleWithProvider,
  refusedWith,
  signIn,
} from "@/server/identity/provider/testing/console-with-provider";
import { newName } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

describe("signing in through an identity provider", { timeout: 60_000 }, () => {
  const scene = consoleWithProvider(LabIdentityProvider.start, () => new ProviderVisitor());
  const { call, audited, person, passwordLink, accept, makeToken } = scene;
  const { visitor, invitationOf, withPassword, withoutPassword, withBoth } = scene;

  describe("a link", () => {
    it("is not made without the password again", async () => {
      const { cookie } = await person();
      const { status, body } = await visitor(cookie).begin({ purpose: "link" });
      expect([status, body.code]).toEqual([403, "confirmation.needed"]);
    });

    it("cannot be created to an account that is already linked, nor to a second account, nor twice at the same time", async () => {
      const { login } = await withBoth();
      const other = await withPassword();
      const refused = { to: "/provider?problem=provider.linked-already" };
      expect(await other.go({ purpose: "link" }, login)).toMatchObject(refused);
      const [mine, second] = [newName(), newName()];
      expect(await other.go({ purpose: "link" }, mine)).toMatchObject({ to: "/provider?done=link" });
      expect(await other.go({ purpose: "link" }, second)).toMatchObject(refused);
      const invitation = await invitationOf();
      expect(await visitor().go(invitation, mine)).toMatchObject(refused);
      // Which was not used up by that.
      const contested = newName();
      const rivals = await Promise.all(
        [1, 2].map(async () => {
          const browser = await withPassword();
          const { body } = await browser.begin({ purpose: "link" });
          return { browser, address: await browser.browser.through(body.location, contested) };
        }),
      );
      const ends = await Promise.all(rivals.map(({ browser, address }) => browser.back(address)));
      expect(ends.map(({ to }) => to).sort()).toEqual([
        ...["/provider?done=link", "/provider?problem=provider.linked-already"],
      ]);
      expect(await visitor().go(invitation, newName())).toMatchObject({ to: "/" });
    });

    it("is not made once the session has ended, or for who signed in there meanwhile", async () => {
      const leaver = await withPassword();
      const login = newName();
      const { body } = await leaver.begin({ purpose: "link" });
      const address = await leaver.browser.through(body.location, login);
      const [left] = leaver.cookie().match(/\S+\.provider=[^;]+/) ?? [];
      const { cookie: other } = await person();
      leaver.browser.take(scene.tested.url, `${left}; ${other}`);
      expect(await leaver.back(address)).toMatchObject({ to: "/provider?problem=sign-in.needed" });
      expect(await visitor().go(signIn, login)).toMatchObject(refusedWith("provider.not-linked"));
    });

    it("requires a new sign-in there, even with an open session", async () => {
      const { login, cookie } = await withBoth();
      const one = visitor(cookie());
      await one.go(signIn, login);
      const { body } = await one.begin({ purpose: "sign-in" });
      const params = new URL(body.location).searchParams;
      expect([params.get("prompt"), params.get("max_age")]).toEqual([null, null]);
      await scene.tested.confirm(one.cookie());
      const link = new URL((await one.begin({ purpose: "link" })).body.location).searchParams;
      expect([link.get("prompt"), link.get("max_age")]).toEqual(["login", "0"]);
    });

    it("is removed after the password is confirmed: it no longer signs in, and other sessions end", async () => {
      const { name, id, login, cookie } = await withBoth();
      const elsewhere = visitor();
      await elsewhere.go(signIn, login);
      const unlink = (as: string) => call(as, "DELETE", `people/${id}/provider-link`);
      const unconfirmed = await unlink(elsewhere.cookie());
      expect([unconfirmed.status, unconfirmed.body.code]).toEqual([403, "confirmation.needed"]);
      expect((await unlink(cookie())).status).toBe(200);
      expect((await call(cookie(), "GET", "session")).body.linked).toBe(false);
      expect(await elsewhere.who()).toBe(null);
      expect(await visitor().go(signIn, login)).toMatchObject(refusedWith("provider.not-linked"));
      expect((await unlink(cookie())).body.code).toBe("provider.link-unknown");
      const entries = await audited("action=person.unlink-provider&limit=3");
      expect(entries).toMatchObject(
        ["refused", "succeeded", "refused"].map((outcome) => ({ user: name, outcome })),
      );
    });

    it("cannot be removed by a user without a password, but by an owner, which ends every session", async () => {
      const { name, id, cookie, go, who } = await withoutPassword();
      const unlink = (as: string) => call(as, "DELETE", `people/${id}/provider-link`);
      expect(await go({ purpose: "confirm" }, name)).toMatchObject({ to: "/provider?done=confirm" });
      const own = await unlink(cookie());
      expect([own.status, own.body.code]).toEqual([422, "provider.only-way"]);
      expect(await who()).toBe(name);
      const other = (await withPassword()).cookie();
      expect((await unlink(other)).status).toBe(403);
      expect((await unlink(scene.owner)).status).toBe(200);
      expect(await who()).toBe(null);
    });
  });

  describe("a user without a password", () => {
    it("re-authenticates at the provider if an action requires it, in the same session only", async () => {
      const { name, cookie, go } = await withoutPassword();
      const elsewhere = visitor();
      await elsewhere.go(signIn, name);
      const refused = await makeToken(cookie());
      expect([refused.status, refused.body.code]).toEqual([403, "confirmation.needed-at-provider"]);
      expect(await go({ purpose: "confirm" }, name)).toMatchObject({ to: "/provider?done=confirm" });
      expect((await makeToken(cookie())).status).toBe(200);
      expect((await makeToken(elsewhere.cookie())).status).toBe(403);
      expect((await audited("action=session.confirm-by-provider"))[0]).toMatchObject({
        user: name,
        outcome: "succeeded",
      });
    });

    it("cannot re-authenticate as another user, nor with an earlier sign-in, whatever the provider's clock", async () => {
      const { name, cookie, go } = await withoutPassword();
      const stranger = newName();
      expect((await go({ purpose: "confirm" }, stranger)).to).toBe(
        "/provider?problem=provider.other-account",
      );
      for (const tamper of [
        (claims: Record<string, unknown>) => ({ ...claims, auth_time: Number(claims.auth_time) - 120 }),
        ({ auth_time: _, ...claims }: Record<string, unknown>) => claims,
        // Signed in two minutes ago, by a clock that is two minutes ahead.
        (claims: Record<string, unknown>) => ({ ...claims, iat: Number(claims.iat) + 120 }),
      ]) {
        scene.provider.tamper = tamper;
        expect((await go({ purpose: "confirm" }, name)).to).toBe("/provider?problem=provider.not-fresh");
      }
      expect((await makeToken(cookie())).status).toBe(403);
      // A clock that is ahead as a whole does no harm.
      scene.provider.tamper = (claims) => ({
        ...claims,
        auth_time: Number(claims.auth_time) + 120,
        iat: Number(claims.iat) + 120,
      });
      expect(await go({ purpose: "confirm" }, name)).toMatchObject({ to: "/provider?done=confirm" });
    });

    it("has no second factor here, changes no password, and guesses none", async () => {
      const { cookie, post } = await withoutPassword();
      for (const password of ["", PASSWORD]) {
        expect((await post("/api/auth/two-factor/enable", { password })).status).toBe(400);
        const change = { current: password || "x", password: "a quite new one 42" };
        expect((await call(cookie(), "PUT", "session/password", change)).status).toBe(422);
      }
      const guess = await call(cookie(), "POST", "session/confirmations", { password: "x" });
      expect(guess.body.code).toBe("password.wrong");
    });

    it("gets one by a link from an owner, and gives that from then on", async () => {
      const { name, id, go, cookie } = await withoutPassword();
      const secret = await passwordLink(id);
      // Such a link is no invitation: it links nothing.
      const misused = await visitor().begin({ purpose: "invitation", secret });
      expect([misused.status, misused.body.code]).toEqual([422, "invitation.not-valid"]);
      expect((await accept(secret)).status).toBe(200);
      expect(cookie()).not.toBe("");
      const session = visitor(await scene.tested.signIn(PASSWORD, name));
      const { status, body: said } = await session.begin({ purpose: "confirm" });
      expect([status, said.code]).toEqual([403, "confirmation.needed"]);
      expect((await go(signIn, name)).to).toBe("/");
    });
  });
});
