import { describe, expect, it } from "vitest";
import { totpOf } from "@/lab/stand/totp";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

/** The sign-in as a machine of states: nothing but the whole way leads in (Proxmox CVE-2023-54391). */
describe("a second factor is not got around (Proxmox CVE-2023-54391)", { timeout: 60_000 }, () => {
  const scene = consoleWithOwner();
  const { call, asOwner, read, statusOf, person, postAuth } = scene;
  const isIn = async (cookie: string) => (await statusOf(cookie)) === 200;
  const enable = (cookie?: string, password = PASSWORD) =>
    postAuth("two-factor/enable", { password }, cookie);
  const verify = (code: string, cookie?: string) => postAuth("two-factor/verify-totp", { code }, cookie);
  /** Somebody with a second factor, as the account's page sets it up. */
  async function withFactor() {
    const { name, cookie: before } = await person();
    const { body } = await enable(before);
    const confirmed = await verify(totpOf(body.totpURI), before);
    return { name, uri: body.totpURI as string, recovery: body.backupCodes as string[], confirmed, before };
  }
  /** The code after the one that set it up: each opens once. */
  const nextCode = (uri: string) => totpOf(uri, Date.now() + 30_000);
  const firstStep = (name: string) => postAuth("sign-in/username", { username: name, password: PASSWORD });

  it("is set up with the password and a first code, and not before", async () => {
    const { name, cookie } = await person();
    expect((await enable(cookie, "not the password")).status).toBe(400);
    expect((await enable()).status).toBe(401);
    const { body, status } = await enable(cookie);
    expect([status, Object.keys(body).sort(), body.backupCodes.length]).toEqual([
      200,
      ["backupCodes", "totpURI"],
      10,
    ]);
    expect((await firstStep(name)).body).not.toHaveProperty("twoFactorRedirect", true);
    expect((await verify("000000", cookie)).status).toBe(401);
    const asShown = totpOf(body.totpURI).replace(/^\d{3}/, "$& ");
    const taken = await verify(asShown, cookie);
    expect([taken.status, taken.text, await isIn(taken.cookie)]).toEqual([200, "{}", true]);
    expect((await firstStep(name)).body).toEqual({ twoFactorRedirect: true });
    const rows = JSON.stringify(await scene.prisma.twoFactor.findMany());
    const secret = new URL(body.totpURI).searchParams.get("secret") ?? "x";
    for (const planted of [secret, ...body.backupCodes]) expect(rows).not.toContain(planted);
  });

  it("the password alone opens nothing: no route, no socket, no setting of the account", async () => {
    const { name } = await withFactor();
    const before = await scene.prisma.session.count({ where: { user: { username: name } } });
    const half = await firstStep(name);
    expect(half.cookie).not.toContain("session_token");
    expect(await scene.prisma.session.count({ where: { user: { username: name } } })).toBe(before);
    expect(await isIn(half.cookie)).toBe(false);
    const live = await fetch(`${scene.tested.url}/live/?EIO=4&transport=polling`, {
      headers: { cookie: half.cookie },
    });
    expect(live.status).toBe(403);
    for (const path of ["two-factor/disable", "two-factor/enable"])
      expect([path, (await postAuth(path, { password: PASSWORD }, half.cookie)).status]).toEqual([path, 401]);
  });

  it("a code without the first step, or with another user's, does not sign in", async () => {
    const [one, other] = [await withFactor(), await withFactor()];
    expect((await verify(nextCode(one.uri))).status).toBe(401);
    const half = await firstStep(one.name);
    expect((await verify(nextCode(other.uri), half.cookie)).status).toBe(401);
    const whole = await verify(nextCode(one.uri), half.cookie);
    expect([whole.status, whole.text, await isIn(whole.cookie)]).toEqual([200, "{}", true]);
    // The half-way cookie was used up.
    expect((await verify(nextCode(one.uri), half.cookie)).status).toBe(401);
  });

  it("a code opens once: who saw it typed is too late", async () => {
    const { name, uri, before } = await withFactor();
    const code = nextCode(uri);
    const [one, other] = [await firstStep(name), await firstStep(name)];
    expect((await verify(code, one.cookie)).status).toBe(200);
    const again = await verify(code, other.cookie);
    expect([again.status, again.body.code, await isIn(again.cookie)]).toEqual([
      ...[401, "sign-in.code-used", false],
    ]);
    expect(await isIn(before)).toBe(false);
  });

  it("a session that ended for want of use sets nothing, however right the password is", async () => {
    const { name, confirmed } = await withFactor();
    const longAgo = new Date(Date.now() - 3 * 3600_000);
    await scene.prisma.session.updateMany({ where: { user: { username: name } }, data: { seenAt: longAgo } });
    for (const path of ["two-factor/disable", "two-factor/enable"]) {
      const said = await postAuth(path, { password: PASSWORD }, confirmed.cookie);
      expect([path, said.status, said.cookie]).toEqual([path, 401, ""]);
    }
    const user = await scene.prisma.user.findUnique({ where: { username: name } });
    expect(user?.twoFactorEnabled).toBe(true);
  });

  it("nothing more can be asked for: no trusted device, no unknown field, no other of its routes", async () => {
    const { name, uri } = await withFactor();
    const half = await firstStep(name);
    const trusted = { code: nextCode(uri), trustDevice: true };
    expect((await postAuth("two-factor/verify-totp", trusted, half.cookie)).status).toBe(400);
    for (const path of [
      "two-factor/get-totp-uri",
      "two-factor/send-otp",
      "two-factor/view-backup-codes",
      "two-factor/generate-backup-codes",
    ])
      expect([path, (await postAuth(path, { password: PASSWORD }, scene.owner)).status]).toEqual([path, 404]);
  });

  it("a recovery code works once", async () => {
    const { name, recovery } = await withFactor();
    const use = async () => {
      const half = await firstStep(name);
      return postAuth("two-factor/verify-backup-code", { code: recovery[0] ?? "" }, half.cookie);
    };
    const first = await use();
    expect([first.status, await isIn(first.cookie)]).toEqual([200, true]);
    expect((await use()).status).toBe(401);
  });

  it("guessing ends: after five wrong codes the right one is not taken either", async () => {
    const { name, uri } = await withFactor();
    const half = await firstStep(name);
    const said: number[] = [];
    for (let i = 0; i < 6; i++) said.push((await verify("000000", half.cookie)).status);
    expect(said.slice(0, 5)).toEqual([401, 401, 401, 401, 401]);
    expect(said[5]).toBeGreaterThanOrEqual(400);
    const late = await verify(nextCode(uri), half.cookie);
    expect([late.status >= 400, await isIn(late.cookie)]).toEqual([true, false]);
    await scene.tested.signIn(); // ends the wait that the failures began
  });

  it("a user who is disabled between the steps cannot sign in", async () => {
    const { name, uri } = await withFactor();
    const half = await firstStep(name);
    await scene.prisma.user.update({ where: { username: name }, data: { disabledAt: new Date() } });
    const late = await verify(nextCode(uri), half.cookie);
    expect([late.status, await isIn(late.cookie)]).toEqual([401, false]);
  });

  it("is removed by its user with the password, or by an owner, which ends every session", async () => {
    const [own, others] = [await withFactor(), await withFactor()];
    const cookie = own.confirmed.cookie;
    expect((await postAuth("two-factor/disable", { password: "not the password" }, cookie)).status).toBe(400);
    expect((await postAuth("two-factor/disable", { password: PASSWORD }, cookie)).status).toBe(200);
    expect(await isIn(await scene.tested.signIn(PASSWORD, own.name))).toBe(true);
    const list = await read("people");
    const listed = list.find((each: { name: string }) => each.name === others.name);
    expect(listed.secondFactor).toBe(true);
    const path = `people/${listed.id}/second-factor`;
    expect((await call(await scene.tested.signIn(PASSWORD, own.name), "DELETE", path)).status).toBe(403);
    expect((await asOwner("DELETE", path)).status).toBe(200);
    expect(await isIn(others.confirmed.cookie)).toBe(false);
    expect(await isIn(await scene.tested.signIn(PASSWORD, others.name))).toBe(true);
  });
});
