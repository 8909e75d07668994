import { describe, expect, it } from "vitest";
import { bearerOf, consoleWithCluster, everywhere } from "@/server/identity/testing/console-with-people";

describe("tokens of programs", { timeout: 60_000 }, () => {
  const scene = consoleWithCluster();
  const { call, asOwner, read, audited, person, disable, setRights, operate } = scene;

  const make: typeof scene.makeToken = async (...args) => {
    await scene.tested.confirmAll();
    return scene.makeToken(...args);
  };
  const stateOf = async (as: string) => {
    const { status, body } = await call(as, "GET", "state");
    return status === 200 ? Object.keys(body.state.clusters) : body.code;
  };

  it("are shown once, and neither the database nor a list holds them", async () => {
    const made = await make(scene.owner);
    expect(made.status).toBe(200);
    expect(made.body.secret).toMatch(/^ust1_[A-Za-z0-9_-]{43}$/);
    expect(await stateOf(bearerOf(made))).toEqual([scene.clusterId]);
    const listed = await asOwner("GET", "api-tokens");
    expect(listed.body[0]).toMatchObject({ id: made.body.id, person: "admin", dangerous: false });
    const kept = JSON.stringify([
      listed.body,
      await scene.prisma.apiToken.findMany(),
      await scene.prisma.auditEntry.findMany(),
    ]);
    expect(kept).not.toContain(made.body.secret);
  });

  it("take the password again to be made", async () => {
    const { cookie } = await person();
    expect((await scene.makeToken(cookie)).body.code).toBe("confirmation.needed");
  });

  it("lend no more than the person may now, and no more than they were made for", async () => {
    const { cookie, id } = await person({ console: null, clusters: { [scene.clusterId]: "operator" } });
    const bearer = bearerOf(await make(cookie));
    const viewing = bearerOf(await make(cookie, { rights: everywhere("viewer") }));
    expect(await stateOf(bearer)).toEqual([scene.clusterId]);
    const clean = { type: "cluster.clean" };
    expect((await operate(viewing, clean)).body.code).toBe("access.refused-cluster");
    expect((await operate(bearer, clean)).status).not.toBe(403);
    expect((await operate(bearer, { type: "cluster.put-back" })).body.code).toBe("access.refused-cluster");
    await setRights(id, { console: null, clusters: {} });
    expect(await stateOf(bearer)).toEqual([]);
  });

  it("gain nothing when their person is promoted, and are listed with the rights that they have", async () => {
    const { cookie, id } = await person(everywhere("operator"));
    const made = await make(cookie);
    expect(made.body.rights).toEqual(everywhere("operator"));
    await setRights(id, everywhere("administrator"));
    expect((await read("session", bearerOf(made))).rights).toEqual(everywhere("operator"));
  });

  it("of a disabled person are not listed, and do not return with Enable", async () => {
    const { cookie, id } = await person();
    const made = await make(cookie);
    await disable(id, false);
    expect(await stateOf(bearerOf(made))).toEqual([scene.clusterId]);
    // As an earlier release disabled a person.
    await scene.prisma.user.update({ where: { id }, data: { disabledAt: new Date() } });
    expect(JSON.stringify(await read("api-tokens"))).not.toContain(made.body.id);
    await disable(id, false);
    expect(await stateOf(bearerOf(made))).toBe("sign-in.token-not-valid");
  });

  it("open nothing from the moment they are revoked, expire, or their person is disabled (Rancher's tokens)", async () => {
    const { cookie, id } = await person();
    const revoked = await make(cookie);
    const expired = await make(cookie);
    const disabled = await make(cookie);
    for (const each of [revoked, expired, disabled])
      expect(await stateOf(bearerOf(each))).toEqual([scene.clusterId]);
    await call(cookie, "DELETE", `api-tokens/${revoked.body.id}`);
    await scene.prisma.apiToken.update({ where: { id: expired.body.id }, data: { expiresAt: new Date() } });
    await disable(id);
    for (const each of [revoked, expired, disabled])
      expect(await stateOf(bearerOf(each))).toBe("sign-in.token-not-valid");
  });

  it("do what is dangerous only where they were made for it, with a reason", async () => {
    const plain = bearerOf(await make(scene.owner));
    const trusted = bearerOf(await make(scene.owner, { dangerous: true }));
    const fence = { type: "node.fence", node: "alpha", action: "off", confirmName: "alpha" };
    expect((await operate(plain, { ...fence, reason: "a test" })).body.code).toBe(
      "access.token-not-dangerous",
    );
    expect((await operate(trusted, { ...fence, reason: " " })).body.code).toBe("reason.needed");
    expect((await operate(trusted, { ...fence, reason: "a test" })).status).not.toBe(403);
  });

  it("of services belong to no person, are created by owners, and are marked as services", async () => {
    const { cookie } = await person(everywhere("administrator"));
    expect((await make(cookie, {}, "service")).body.code).toBe("access.refused");
    const made = await make(scene.owner, { name: "nightly", rights: everywhere("operator") }, "service");
    expect(made.body.person).toBeNull();
    const body = await read("session", bearerOf(made));
    expect(body.user.name).toBe("service nightly");
    expect(body.rights).toEqual({ console: "operator", clusters: {} });
  });

  it("are each one's own to see and revoke, and an owner's too", async () => {
    const one = await person();
    const other = await person();
    const made = await make(one.cookie);
    const seenBy = async (as: string) =>
      (await read("api-tokens", as)).some(({ id }: { id: string }) => id === made.body.id);
    expect([await seenBy(one.cookie), await seenBy(other.cookie), await seenBy(scene.owner)]).toEqual([
      ...[true, false, true],
    ]);
    const revoke = (as: string) => call(as, "DELETE", `api-tokens/${made.body.id}`);
    expect((await revoke(other.cookie)).body.code).toBe("api-token.unknown");
    expect((await revoke(scene.owner)).status).toBe(200);
  });

  it("of one person are at most 100, until one is revoked", async () => {
    const { cookie } = await person();
    const makeOne = () => make(cookie, { rights: everywhere("viewer") });
    const first = await makeOne();
    for (let made = 1; made < 100; made++) await makeOne();
    expect((await makeOne()).body).toMatchObject({ code: "api-token.too-many", params: { count: 100 } });
    await call(cookie, "DELETE", `api-tokens/${first.body.id}`);
    expect((await makeOne()).body.secret).toBeDefined();
  });

  it("of one person have different names, until one is revoked", async () => {
    const first = await make(scene.owner, { name: "same" });
    const again = await make(scene.owner, { name: "same" });
    expect([again.status, again.body.code]).toEqual([422, "api-token.name-taken"]);
    await asOwner("DELETE", `api-tokens/${first.body.id}`);
    expect((await make(scene.owner, { name: "same" })).status).toBe(200);
  });

  it("are refused alike whatever is wrong with them, and a session beside them does not help", async () => {
    const wrong = ["Bearer ", "Bearer x", `Bearer ust1_${"A".repeat(43)}`, `Bearer ${"x".repeat(5000)}`];
    for (const authorization of [...wrong, "Basic YWRtaW46eA==", "bearer", "Bearer a b"]) {
      const headers = { authorization, cookie: scene.owner };
      const answer = await fetch(`${scene.tested.url}/api/v1/state`, { headers });
      const said = [answer.status, (await answer.json()).code];
      expect(said, authorization.slice(0, 20)).toEqual([401, "sign-in.token-not-valid"]);
    }
  });

  it("are recorded: who made, used and revoked which", async () => {
    const made = await make(scene.owner, { name: "traced" });
    await operate(bearerOf(made), { type: "cluster.put-back" });
    await asOwner("DELETE", `api-tokens/${made.body.id}`);
    const entries = await audited("limit=50");
    const told = entries.map(({ user, action }) => [user, action]);
    expect(told).toContainEqual(["admin", "api-token.create"]);
    expect(told).toContainEqual(["admin (traced)", "cluster.put-back"]);
    expect(entries[0]).toMatchObject({
      user: "admin",
      action: "api-token.revoke",
      subject: "traced (admin)",
    });
  });
});
