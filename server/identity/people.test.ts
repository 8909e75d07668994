import { describe, expect, it } from "vitest";
import { consoleWithPeople, everywhere, newName } from "@/server/identity/testing/console-with-people";
import { eventually, PASSWORD } from "@/server/testing/console-under-test";

const nobody = "00000000-0000-4000-8000-000000000009";

describe("people", { timeout: 60_000 }, () => {
  const people = consoleWithPeople();
  const { idOf, accept, statusOf, watch } = people;

  describe("whose access ends", () => {
    it("a disabled user is refused, and sessions and sockets are cut within 5 s (pcs CVE-2022-1049)", async () => {
      const name = newName();
      const cookie = await people.tested.addPerson(people.owner, name, everywhere("administrator"));
      const id = await idOf(name);
      const { socket, isCut } = await watch(cookie);
      const { secret } = await people.tested
        .call("POST", `/api/v1/people/${id}/password-links`, people.owner)
        .then(({ body }) => ({ secret: String(body.path).split("#")[1] ?? "" }));
      const began = performance.now();
      await people.tested.call("PUT", `/api/v1/people/${id}/disabled`, people.owner, { disabled: true });
      await eventually("cut", isCut, 5);
      expect(performance.now() - began).toBeLessThan(5000);
      expect(await statusOf(cookie)).toBe(401);
      // Neither the right password lets in, nor a link made before.
      await expect(people.tested.signIn(PASSWORD, name)).rejects.toThrow(/401/);
      expect((await accept(secret, "another good one 17")).status).toBe(422);
      expect(
        (await people.tested.call("POST", `/api/v1/people/${id}/password-links`, people.owner)).status,
      ).toBe(422);
      socket.close();
      await people.tested.call("PUT", `/api/v1/people/${id}/disabled`, people.owner, { disabled: false });
      expect(await statusOf(await people.tested.signIn(PASSWORD, name))).toBe(200);
      expect(await statusOf(cookie), "the old session stays ended").toBe(401);
    });

    it("an ended session is dead within 5 s everywhere, and the other one lives (Rancher's tokens)", async () => {
      const name = newName();
      const first = await people.tested.addPerson(people.owner, name, everywhere("viewer"));
      const second = await people.tested.signIn(PASSWORD, name);
      expect(first).not.toBe(second);
      const [cut, lives] = [await watch(first), await watch(second)];
      const id = await idOf(name);
      const { body: sessions } = await people.tested.call("GET", `/api/v1/people/${id}/sessions`, first);
      const own = sessions.find((each: { own: boolean }) => each.own);
      expect(JSON.stringify(sessions)).not.toContain(first.split("=")[1]?.split(".")[0]);
      await people.tested.call("DELETE", `/api/v1/people/${id}/sessions/${own.id}`, people.owner);
      await eventually("cut", cut.isCut, 5);
      expect([await statusOf(first), await statusOf(second), lives.isCut()]).toEqual([401, 200, false]);
      for (const { socket } of [cut, lives]) socket.close();
    });

    it("a revoked role takes effect at once, for requests and on the socket", async () => {
      const name = newName();
      const cookie = await people.tested.addPerson(people.owner, name, everywhere("administrator"));
      const { socket, isCut } = await watch(cookie);
      const id = await idOf(name);
      const viewer = { console: null, clusters: { [people.clusterId]: "viewer" } };
      await people.tested.call("PUT", `/api/v1/people/${id}/rights`, people.owner, viewer);
      expect((await people.tested.call("POST", "/api/v1/join-tokens", cookie)).status).toBe(403);
      await eventually("cut", isCut, 5);
      socket.close();
      const again = await watch(cookie);
      again.socket.close();
    });

    it("an unused session ends, and one that is used does not", async () => {
      const { prisma } = people.tested.parts.database;
      const [idle, used] = [
        await people.tested.addPerson(people.owner, newName(), everywhere("viewer")),
        people.owner,
      ];
      const seen = new Date(Date.now() - 61 * 60_000);
      const token = idle.split("=")[1]?.split(".")[0] ?? "";
      const { socket, isCut } = await watch(idle);
      await prisma.session.update({ where: { token: decodeURIComponent(token) }, data: { seenAt: seen } });
      await eventually("cut", isCut, 5);
      expect(await statusOf(idle)).toBe(401);
      expect(await statusOf(used)).toBe(200);
      socket.close();
    });

    it("an open screen keeps the session in use, by the socket alone", async () => {
      const { prisma } = people.tested.parts.database;
      const cookie = await people.tested.addPerson(people.owner, newName(), everywhere("viewer"));
      const token = decodeURIComponent(cookie.split("=")[1]?.split(".")[0] ?? "");
      await prisma.session.update({ where: { token }, data: { seenAt: new Date(Date.now() - 50 * 60_000) } });
      const { socket } = await watch(cookie);
      await prisma.session.update({ where: { token }, data: { seenAt: new Date(Date.now() - 50 * 60_000) } });
      socket.emit("present", {});
      // What the console knew when the socket began is older than a minute only then.
      await people.tested.call("GET", "/api/v1/session", cookie);
      await eventually("used", async () => {
        const { seenAt } = await prisma.session.findUniqueOrThrow({ where: { token } });
        return seenAt.getTime() > Date.now() - 10_000;
      });
      socket.close();
    });

    it("a session ends twelve hours after it began, however much it is used", async () => {
      const { prisma } = people.tested.parts.database;
      const cookie = await people.tested.addPerson(people.owner, newName(), everywhere("viewer"));
      const token = decodeURIComponent(cookie.split("=")[1]?.split(".")[0] ?? "");
      const { createdAt, expiresAt } = await prisma.session.findUniqueOrThrow({ where: { token } });
      expect((expiresAt.getTime() - createdAt.getTime()) / 3600_000).toBeCloseTo(12, 2);
      for (let i = 0; i < 3; i++) await statusOf(cookie);
      expect((await prisma.session.findUniqueOrThrow({ where: { token } })).expiresAt).toEqual(expiresAt);
    });
  });

  describe("the last owner", () => {
    it("can be neither demoted nor disabled, and of two who demote each other one stays", async () => {
      const me = await idOf("admin");
      for (const [path, body] of [
        ["rights", everywhere("administrator")],
        ["disabled", { disabled: true }],
      ] as const) {
        const { status, body: said } = await people.tested.call(
          "PUT",
          `/api/v1/people/${me}/${path}`,
          people.owner,
          body,
        );
        expect([status, said.code]).toEqual([422, "person.last-owner"]);
      }
      const name = newName();
      const other = await people.tested.addPerson(people.owner, name, everywhere("owner"));
      const id = await idOf(name);
      await people.tested.confirmAll();
      // The owners stay locked until both requests wait for them: neither can end before the other was authorised.
      const { prisma } = people.tested.parts.database;
      const requests = await prisma.$transaction(
        async (transaction) => {
          await transaction.$queryRaw`SELECT "id" FROM "User" WHERE "role" = 'owner' FOR UPDATE`;
          const sent = [
            people.tested.call("PUT", `/api/v1/people/${me}/rights`, other, everywhere("viewer")),
            people.tested.call("PUT", `/api/v1/people/${id}/rights`, people.owner, everywhere("viewer")),
          ];
          const waiting = () => prisma.$queryRaw<unknown[]>`SELECT pid FROM pg_locks WHERE NOT granted`;
          await eventually("both wait", async () => (await waiting()).length >= 2);
          return sent;
        },
        { timeout: 20_000 },
      );
      const said = await Promise.all(requests);
      expect(said.map(({ status }) => status).sort()).toEqual([200, 422]);
      const left = said[0]?.status === 200 ? other : people.owner;
      for (const each of [me, id])
        await people.tested.call("PUT", `/api/v1/people/${each}/rights`, left, everywhere("owner"));
      await people.tested.call("PUT", `/api/v1/people/${id}/rights`, people.owner, everywhere("viewer"));
    });

    it("nothing is half-applied when a role is for a cluster that is not there", async () => {
      const name = newName();
      await people.tested.addPerson(people.owner, name, everywhere("operator"));
      const id = await idOf(name);
      const clusters = { [people.clusterId]: "viewer", [nobody]: "viewer" };
      const { status, body } = await people.tested.call("PUT", `/api/v1/people/${id}/rights`, people.owner, {
        console: null,
        clusters,
      });
      expect([status, body.detail.fields]).toEqual([404, { [`clusters.${nobody}`]: "cluster.unknown" }]);
      const { body: list } = await people.tested.call("GET", "/api/v1/people", people.owner);
      expect(list.find((each: { id: string }) => each.id === id).rights).toEqual(everywhere("operator"));
    });

    it.each([
      [{ console: "root", clusters: {} }],
      [{ console: "owner" }],
      [{ console: null, clusters: { x: "viewer" } }],
      [{ console: null, clusters: { [nobody]: "owner" } }],
      [{ console: null, clusters: [], more: 1 }],
      ["owner"],
    ])("rights of another form are refused: %j", async (rights) => {
      const id = await idOf("admin");
      expect(
        (await people.tested.call("PUT", `/api/v1/people/${id}/rights`, people.owner, rights)).status,
      ).toBe(400);
    });
  });
});
