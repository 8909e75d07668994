import { describe, expect, it } from "vitest";
import type { Rights } from "@/protocol/role-order";
import { consoleWithCluster, everywhere, newName } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

describe("people", { timeout: 60_000 }, () => {
  const scene = consoleWithCluster();
  const {
    call,
    asOwner,
    read,
    statusOf,
    person,
    invite,
    passwordLink,
    accept,
    disable,
    setRights,
    postAuth,
  } = scene;

  describe("invitations", () => {
    it("let exactly one person in, with the role that was chosen, who sets the password", async () => {
      const name = newName();
      const rights: Rights = { console: "operator", clusters: { [scene.clusterId]: "administrator" } };
      const { secret } = await invite(name, rights);
      const looked = await call("", "POST", "invitation-lookups", { secret });
      expect(looked.body).toMatchObject({ name, renews: false });
      const several = await Promise.all(Array.from({ length: 5 }, () => accept(secret)));
      expect(several.map(({ status }) => status).sort()).toEqual([200, 422, 422, 422, 422]);
      const cookie = await scene.tested.signIn(PASSWORD, name);
      expect((await read("session", cookie)).rights).toEqual(rights);
      expect((await accept(secret)).body.code).toBe("invitation.not-valid");
    });

    it("are refused when withdrawn or expired, with the same answer as a guess", async () => {
      const withdrawn = await invite();
      await asOwner("DELETE", `invitations/${withdrawn.id}`);
      const old = await invite();
      await scene.prisma.invitation.update({
        where: { id: old.id },
        data: { expiresAt: new Date(Date.now() - 1) },
      });
      const said = await Promise.all(
        [withdrawn.secret, old.secret, "A".repeat(43)].map((secret) => accept(secret)),
      );
      expect(said.map(({ body }) => body)).toEqual(Array(3).fill(said[0]?.body));
      expect(said[0]?.body.code).toBe("invitation.not-valid");
    });

    it.each([
      ["short", "password.too-short"],
      ["aaaaaaaaaaaaaaaa", "password.common"],
      ["password1234", "password.common"],
      ["qwertyuiop12", "password.common"],
      ["administrator1", "password.common"],
    ])("do not take the password %s, and can be tried again with a better one", async (password, code) => {
      const { secret } = await invite();
      const refused = await accept(secret, password);
      expect([refused.status, refused.body.detail.fields]).toEqual([422, { password: code }]);
      expect((await accept(secret)).status).toBe(200);
    });

    it.each([
      ["disabled", (id: string) => disable(id)],
      ["demoted", (id: string) => setRights(id, everywhere("administrator"))],
    ])("end when their creator is %s, who cannot return through an own link", async (_, end) => {
      const { id, cookie } = await person(everywhere("owner"));
      await scene.tested.confirm(cookie);
      const { secret } = await invite(newName(), everywhere("owner"), cookie);
      await end(id);
      expect((await accept(secret)).body.code).toBe("invitation.not-valid");
    });

    it("are not for a name that is taken or invited, nor one that could not sign in", async () => {
      const { body: taken } = await invite("admin");
      expect(taken.code).toBe("person.name-taken");
      const name = newName();
      await invite(name);
      expect((await invite(name)).body.code).toBe("person.name-taken");
      for (const bad of ["Ann", "a", "ann-b", "ann b", "../x", "<b>", "x".repeat(31), "1ann"])
        expect((await invite(bad)).body.detail.fields).toEqual({ name: "person-name.invalid" });
    });

    it("are stored without their secret, which is shown only once", async () => {
      const { secret } = await invite();
      const rows = JSON.stringify(await scene.prisma.invitation.findMany());
      const list = JSON.stringify(await read("invitations"));
      expect(rows).not.toContain(secret);
      expect(list).not.toContain(secret);
    });
  });

  describe("signing in", () => {
    const signIn = (body: object) => postAuth("sign-in/username", body);

    it("says the same of a wrong name, a wrong password and a disabled user", async () => {
      const { name, id } = await person();
      await disable(id);
      const said = [];
      for (const body of [
        { username: "nobody.here", password: PASSWORD },
        { username: "admin", password: "wrong but long enough" },
        { username: name, password: PASSWORD },
        { username: name, password: "wrong but long enough" },
      ]) {
        const answer = await signIn(body);
        const headers = Object.fromEntries(answer.headers);
        // The policy has a nonce of its own in each answer.
        const changing = ["date", "keep-alive", "connection", "content-security-policy"];
        for (const header of changing) delete headers[header];
        said.push({ status: answer.status, text: answer.text, headers });
      }
      expect(said).toEqual(Array(4).fill(said[0]));
      expect(said[0]?.status).toBe(401);
      await scene.tested.signIn(); // ends the wait that the failures began
    });

    it("hides the session's secret from scripts (Rancher CVE-2021-36782)", async () => {
      const answer = await signIn({ username: "admin", password: PASSWORD });
      const [cookie = ""] = answer.headers.getSetCookie();
      expect(answer.text).toBe("{}");
      expect(cookie).toMatch(/HttpOnly/i);
      expect(cookie).toMatch(/SameSite=Lax/i);
    });

    it("the own password is changed with the old one, and ends the other sessions", async () => {
      const { name, cookie } = await person();
      const other = await scene.tested.signIn(PASSWORD, name);
      const change = (current: string, password: string) =>
        call(cookie, "PUT", "session/password", { current, password });
      expect((await change("wrong password", "a quite new one 42")).body.detail.fields).toEqual({
        current: "password.wrong",
      });
      expect((await change(PASSWORD, "password1234")).body.detail.fields).toEqual({
        password: "password.common",
      });
      expect((await change(PASSWORD, "a quite new one 42")).status).toBe(200);
      expect([await statusOf(cookie), await statusOf(other)]).toEqual([200, 401]);
      await expect(scene.tested.signIn(PASSWORD, name)).rejects.toThrow(/401/);
      await scene.tested.signIn("a quite new one 42", name);
    });

    it("a link sets a forgotten password, once, and ends every session", async () => {
      const { name, cookie, id } = await person();
      const secret = await passwordLink(id);
      expect(await statusOf(cookie)).toBe(200);
      expect((await accept(secret, "remembered this time 8")).status).toBe(200);
      expect(await statusOf(cookie)).toBe(401);
      expect((await accept(secret, "remembered this time 9")).status).toBe(422);
      await scene.tested.signIn("remembered this time 8", name);
    });
  });
});
