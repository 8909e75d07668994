import { describe, expect, it } from "vitest";
import { consoleWithCluster, everywhere, newName } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

describe("what is dangerous", { timeout: 60_000 }, () => {
  const scene = consoleWithCluster();
  const { call, person, operate } = scene;
  const administrator = () => person(everywhere("administrator"));
  const confirm = (cookie: string, password: string) =>
    call(cookie, "POST", "session/confirmations", { password });
  const fence = { type: "node.fence", node: "alpha", action: "off", confirmName: "alpha", reason: "Hangs" };
  const change = (edit: object) => ({
    type: "configuration.change",
    expectedRevision: 1,
    reason: "Broken device",
    edits: [edit],
  });
  const xml =
    '<cluster_property_set id="first" score="1000"><nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set>';

  it.each([
    ["node.fence", fence],
    ["node.evict", { type: "node.evict", node: "alpha", confirmName: "alpha", reason: "Old" }],
    ["node.confirm-off", { type: "node.confirm-off", node: "alpha", confirmName: "alpha", reason: "Off" }],
    ["cluster.destroy", { type: "cluster.destroy", confirmName: "Wrong", reason: "Gone" }],
    ["switching fencing off", change({ type: "set-fencing", enabled: false, confirmNoFencing: "Shop" })],
    ["switching fencing off as XML", change({ type: "set-element", section: "crm_config", id: null, xml })],
  ])("%s takes a reason and the password again, in this session", async (_, request) => {
    const { cookie } = await administrator();
    const before = await scene.prisma.operation.count();
    const silent = await operate(cookie, { ...request, reason: "  " });
    expect([silent.status, silent.body.detail.fields]).toEqual([422, { reason: "value.empty" }]);
    expect((await operate(cookie, request)).body.code).toBe("confirmation.needed");
    expect((await confirm(cookie, "not the password")).body.code).toBe("password.wrong");
    expect((await operate(cookie, request)).body.code).toBe("confirmation.needed");
    expect(await scene.prisma.operation.count()).toBe(before);
    expect((await confirm(cookie, PASSWORD)).status).toBe(200);
    expect(
      (await operate(cookie, { ...request, confirmName: "x", expectedRevision: undefined })).body.code,
    ).not.toBe("confirmation.needed");
  });

  it("a password given long ago, or in another session, does not count", async () => {
    const { name, cookie } = await administrator();
    await confirm(cookie, PASSWORD);
    const elsewhere = await scene.tested.signIn(PASSWORD, name);
    expect((await operate(elsewhere, fence)).body.code).toBe("confirmation.needed");
    const confirmedAt = new Date(Date.now() - 6 * 60_000);
    await scene.prisma.session.updateMany({ where: { user: { username: name } }, data: { confirmedAt } });
    expect((await operate(cookie, fence)).body.code).toBe("confirmation.needed");
  });

  it("who gets rights, a way in or is shut out is decided with the password again, also by an owner", async () => {
    const { id } = await person();
    const stolen = await scene.tested.signIn();
    const ways = [
      ["PUT", `people/${id}/rights`, everywhere("owner")],
      ["PUT", `people/${id}/disabled`, { disabled: true }],
      ["POST", `people/${id}/password-links`, {}],
      ["DELETE", `people/${id}/second-factor`, {}],
      ["POST", "invitations", { name: newName(), rights: everywhere("owner") }],
      ["POST", "service-tokens", { name: "x", rights: everywhere(null), dangerous: true, validDays: 1 }],
    ] as const;
    for (const [method, path, body] of ways) {
      const said = await call(stolen, method, path, body);
      expect([path, said.status, said.body.code]).toEqual([path, 403, "confirmation.needed"]);
    }
    const user = await scene.prisma.user.findUnique({ where: { id } });
    expect([user?.role, user?.disabledAt]).toEqual(["viewer", null]);
  });

  it("an ordinary change, and power switched on, take neither", async () => {
    const { cookie } = await administrator();
    const ordinary = { type: "configuration.change", expectedRevision: 99, edits: [{ type: "tell-events" }] };
    expect((await operate(cookie, ordinary)).body.code).not.toBe("confirmation.needed");
    const on = { ...fence, action: "on", confirmName: "", reason: "", node: "nowhere" };
    expect((await operate(cookie, on)).body.code).not.toBe("confirmation.needed");
  });

  it("guessing the password from an open session is slowed down", async () => {
    const { cookie } = await administrator();
    const said = [];
    for (let i = 0; i < 12; i++) said.push((await confirm(cookie, `guess number ${i}`)).status);
    expect(said.filter((status) => status === 429)).toHaveLength(2);
    expect((await confirm(cookie, PASSWORD)).status).toBe(429);
    // Others are not slowed down by it.
    expect((await confirm(scene.owner, PASSWORD)).status).toBe(200);
  });
});
