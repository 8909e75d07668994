import { describe, expect, it } from "vitest";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { ProviderVisitor } from "@/lab/stand/provider-visitor";
import {
  consoleWithProvider,
  newName,
  refusedWith,
  signIn,
  viewer,
} from "@/server/identity/provider/testing/console-with-provider";
import { PASSWORD } from "@/server/testing/console-under-test";

describe("signing in through an identity provider", { timeout: 60_000 }, () => {
  const scene = consoleWithProvider(LabIdentityProvider.start, () => new ProviderVisitor());
  const { visitor, invite, withoutPassword, withBoth, idOf, audited } = scene;

  describe("a link", () => {
    it("is not made without the password again", async () => {
      const cookie = await scene.tested.addPerson(scene.owner, newName(), viewer);
      const { status, body } = await visitor(cookie).begin({ purpose: "link" });
      expect([status, body.code]).toEqual([403, "confirmation.needed"]);
    });

    it("cannot be created to an account that is already linked, nor to a second account, nor twice at the same time", async () => {
      const { login } = await withBoth();
      const other = visitor(await scene.tested.addPerson(scene.owner, newName(), viewer));
      await scene.tested.confirm(other.cookie());
      const refused = { to: "/provider?problem=provider.linked-already" };
      expect(await other.go({ purpose: "link" }, login)).toMatchObject(refused);
      const [mine, second] = [newName(), newName()];
      expect(await other.go({ purpose: "link" }, mine)).toMatchObject({ to: "/provider?done=link" });
      expect(await other.go({ purpose: "link" }, second)).toMatchObject(refused);
      const invitation = await invite(newName());
      expect(await visitor().go(invitation, mine)).toMatchObject(refused);
      // Which was not used up by that.
      const contested = newName();
      const rivals = await Promise.all(
        [newName(), newName()].map(async (name) => {
          const browser = visitor(await scene.tested.addPerson(scene.owner, name, viewer));
          await scene.tested.confirm(browser.cookie());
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
      const cookie = await scene.tested.addPerson(scene.owner, newName(), viewer);
      const leaver = visitor(cookie);
      await scene.tested.confirm(cookie);
      const login = newName();
      const { body } = await leaver.begin({ purpose: "link" });
      const address = await leaver.browser.through(body.location, login);
      const [left] = leaver.cookie().match(/\S+\.provider=[^;]+/) ?? [];
      const other = await scene.tested.addPerson(scene.owner, newName(), viewer);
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
      const { name, login, cookie } = await withBoth();
      const elsewhere = visitor();
      await elsewhere.go(signIn, login);
      const path = `/api/v1/people/${await idOf(name)}/provider-link`;
      const unconfirmed = await scene.tested.call("DELETE", path, elsewhere.cookie());
      expect([unconfirmed.status, unconfirmed.body.code]).toEqual([403, "confirmation.needed"]);
      expect((await scene.tested.call("DELETE", path, cookie())).status).toBe(200);
      expect((await scene.tested.call("GET", "/api/v1/session", cookie())).body.linked).toBe(false);
      expect(await elsewhere.who()).toBe(null);
      expect(await visitor().go(signIn, login)).toMatchObject(refusedWith("provider.not-linked"));
      expect((await scene.tested.call("DELETE", path, cookie())).body.code).toBe("provider.link-unknown");
      expect(
        (await audited("person.unlink-provider")).map(({ user, outcome }: Record<string, string>) => [
          user,
          outcome,
        ]),
      ).toEqual([
        ...[
          [name, "refused"],
          [name, "succeeded"],
          [name, "refused"],
        ],
      ]);
    });

    it("cannot be removed by a user without a password, but by an owner, which ends every session", async () => {
      const { name, cookie, go, who } = await withoutPassword();
      const path = `/api/v1/people/${await idOf(name)}/provider-link`;
      expect(await go({ purpose: "confirm" }, name)).toMatchObject({ to: "/provider?done=confirm" });
      const own = await scene.tested.call("DELETE", path, cookie());
      expect([own.status, own.body.code]).toEqual([422, "provider.only-way"]);
      expect(await who()).toBe(name);
      const other = await scene.tested.addPerson(scene.owner, newName(), viewer);
      await scene.tested.confirm(other);
      expect((await scene.tested.call("DELETE", path, other)).status).toBe(403);
      expect((await scene.tested.call("DELETE", path, scene.owner)).status).toBe(200);
      expect(await who()).toBe(null);
    });
  });

  describe("a user without a password", () => {
    const token = () => ({ name: newName(), rights: viewer, dangerous: false, validDays: 1 });
    const dangerous = (cookie: string) => scene.tested.call("POST", "/api/v1/api-tokens", cookie, token());

    it("re-authenticates at the provider if an action requires it, in the same session only", async () => {
      const { name, cookie, go } = await withoutPassword();
      const elsewhere = visitor();
      await elsewhere.go(signIn, name);
      const refused = await dangerous(cookie());
      expect([refused.status, refused.body.code]).toEqual([403, "confirmation.needed-at-provider"]);
      expect(await go({ purpose: "confirm" }, name)).toMatchObject({ to: "/provider?done=confirm" });
      expect((await dangerous(cookie())).status).toBe(200);
      expect((await dangerous(elsewhere.cookie())).status).toBe(403);
      expect((await audited("session.confirm-by-provider"))[0]).toMatchObject({
        user: name,
        outcome: "succeeded",
      });
    });

    it("cannot re-authenticate as another user, nor with an earlier sign-in, whatever the provider's clock", async () => {
      const { name, cookie, go } = await withoutPassword();
      const stranger = newName();
      expect(await go({ purpose: "confirm" }, stranger)).toMatchObject({
        to: "/provider?problem=provider.other-account",
      });
      for (const tamper of [
        (claims: Record<string, unknown>) => ({ ...claims, auth_time: Number(claims.auth_time) - 120 }),
        ({ auth_time: _, ...claims }: Record<string, unknown>) => claims,
        // Signed in two minutes ago, by a clock that is two minutes ahead.
        (claims: Record<string, unknown>) => ({ ...claims, iat: Number(claims.iat) + 120 }),
      ]) {
        scene.provider.tamper = tamper;
        expect(await go({ purpose: "confirm" }, name)).toMatchObject({
          to: "/provider?problem=provider.not-fresh",
        });
      }
      expect((await dangerous(cookie())).status).toBe(403);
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
        expect((await scene.tested.call("PUT", "/api/v1/session/password", cookie(), change)).status).toBe(
          422,
        );
      }
      const guess = await scene.tested.call("POST", "/api/v1/session/confirmations", cookie(), {
        password: "x",
      });
      expect(guess.body.code).toBe("password.wrong");
    });

    it("gets one by a link from an owner, and gives that from then on", async () => {
      const { name, go, cookie } = await withoutPassword();
      const path = `/api/v1/people/${await idOf(name)}/password-links`;
      const { body } = await scene.tested.call("POST", path, scene.owner);
      const secret = String(body.path).split("#")[1];
      // Such a link is no invitation: it links nothing.
      const misused = await visitor().begin({ purpose: "invitation", secret });
      expect([misused.status, misused.body.code]).toEqual([422, "invitation.not-valid"]);
      const accepted = { secret, password: PASSWORD };
      expect((await scene.tested.call("POST", "/api/v1/invitation-acceptances", "", accepted)).status).toBe(
        200,
      );
      expect(cookie()).not.toBe("");
      const session = visitor(await scene.tested.signIn(PASSWORD, name));
      const { status, body: said } = await session.begin({ purpose: "confirm" });
      expect([status, said.code]).toEqual([403, "confirmation.needed"]);
      expect((await go(signIn, name)).to).toBe("/");
    });
  });
});
