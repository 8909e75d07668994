import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { consoleWithPeople, everywhere, newName } from "@/server/identity/testing/console-with-people";
import { PASSWORD } from "@/server/testing/console-under-test";

describe("people", { timeout: 60_000 }, () => {
  const people = consoleWithPeople();
  const { idOf } = people;

  describe("what is dangerous", () => {
    const fence = { type: "node.fence", node: "alpha", action: "off", confirmName: "alpha", reason: "Hangs" };
    const ask = (cookie: string, request: object) =>
      people.tested.call("POST", "/api/v1/operations", cookie, {
        id: randomUUID(),
        clusterId: people.clusterId,
        ...request,
      });
    const confirm = (cookie: string, password: string) =>
      people.tested.call("POST", "/api/v1/session/confirmations", cookie, { password });

    it.each([
      ["node.fence", fence],
      ["node.evict", { type: "node.evict", node: "alpha", confirmName: "alpha", reason: "Old" }],
      ["node.confirm-off", { type: "node.confirm-off", node: "alpha", confirmName: "alpha", reason: "Off" }],
      ["cluster.destroy", { type: "cluster.destroy", confirmName: "Wrong", reason: "Gone" }],
      [
        "switching fencing off",
        {
          type: "configuration.change",
          expectedRevision: 1,
          reason: "Broken device",
          edits: [{ type: "set-fencing", enabled: false, confirmNoFencing: "Shop" }],
        },
      ],
      [
        "switching fencing off as XML",
        {
          type: "configuration.change",
          expectedRevision: 1,
          reason: "Broken device",
          edits: [
            {
              type: "set-element",
              section: "crm_config",
              id: null,
              xml: '<cluster_property_set id="first" score="1000"><nvpair id="off" name="stonith-enabled" value="false"/></cluster_property_set>',
            },
          ],
        },
      ],
    ])("%s takes a reason and the password again, in this session", async (_, request) => {
      const cookie = await people.tested.addPerson(people.owner, newName(), everywhere("administrator"));
      const before = await people.tested.parts.database.prisma.operation.count();
      const silent = await ask(cookie, { ...request, reason: "  " });
      expect([silent.status, silent.body.detail.fields]).toEqual([422, { reason: "value.empty" }]);
      expect((await ask(cookie, request)).body.code).toBe("confirmation.needed");
      expect((await confirm(cookie, "not the password")).body.code).toBe("password.wrong");
      expect((await ask(cookie, request)).body.code).toBe("confirmation.needed");
      expect(await people.tested.parts.database.prisma.operation.count()).toBe(before);
      expect((await confirm(cookie, PASSWORD)).status).toBe(200);
      expect(
        (await ask(cookie, { ...request, confirmName: "x", expectedRevision: undefined })).body.code,
      ).not.toBe("confirmation.needed");
    });

    it("a password given long ago, or in another session, does not count", async () => {
      const name = newName();
      const cookie = await people.tested.addPerson(people.owner, name, everywhere("administrator"));
      await confirm(cookie, PASSWORD);
      const elsewhere = await people.tested.signIn(PASSWORD, name);
      expect((await ask(elsewhere, fence)).body.code).toBe("confirmation.needed");
      const { prisma } = people.tested.parts.database;
      const confirmedAt = new Date(Date.now() - 6 * 60_000);
      await prisma.session.updateMany({ where: { user: { username: name } }, data: { confirmedAt } });
      expect((await ask(cookie, fence)).body.code).toBe("confirmation.needed");
    });

    it("who gets rights, a way in or is shut out is decided with the password again, also by an owner", async () => {
      const name = newName();
      await people.tested.addPerson(people.owner, name, everywhere("viewer"));
      const id = await idOf(name);
      const stolen = await people.tested.signIn();
      const ways = [
        ["PUT", `people/${id}/rights`, everywhere("owner")],
        ["PUT", `people/${id}/disabled`, { disabled: true }],
        ["POST", `people/${id}/password-links`, {}],
        ["DELETE", `people/${id}/second-factor`, {}],
        ["POST", "invitations", { name: newName(), rights: everywhere("owner") }],
        ["POST", "service-tokens", { name: "x", rights: everywhere(null), dangerous: true, validDays: 1 }],
      ] as const;
      for (const [method, path, body] of ways) {
        const said = await people.tested.call(method, `/api/v1/${path}`, stolen, body);
        expect([path, said.status, said.body.code]).toEqual([path, 403, "confirmation.needed"]);
      }
      const person = await people.tested.parts.database.prisma.user.findUnique({ where: { username: name } });
      expect([person?.role, person?.disabledAt]).toEqual(["viewer", null]);
    });

    it("an ordinary change, and power switched on, take neither", async () => {
      const cookie = await people.tested.addPerson(people.owner, newName(), everywhere("administrator"));
      const change = { type: "configuration.change", expectedRevision: 99, edits: [{ type: "tell-events" }] };
      expect((await ask(cookie, change)).body.code).not.toBe("confirmation.needed");
      const on = { ...fence, action: "on", confirmName: "", reason: "", node: "nowhere" };
      expect((await ask(cookie, on)).body.code).not.toBe("confirmation.needed");
    });

    it("guessing the password from an open session is slowed down", async () => {
      const cookie = await people.tested.addPerson(people.owner, newName(), everywhere("administrator"));
      const said = [];
      for (let i = 0; i < 12; i++) said.push((await confirm(cookie, `guess number ${i}`)).status);
      expect(said.filter((status) => status === 429)).toHaveLength(2);
      expect((await confirm(cookie, PASSWORD)).status).toBe(429);
      // Others are not slowed down by it.
      expect((await confirm(people.owner, PASSWORD)).status).toBe(200);
    });
  });
});
