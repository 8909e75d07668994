import { describe, expect, it, onTestFinished } from "vitest";
import { nobody } from "@/protocol/testing/bad-fields";
import { openLive } from "@/server/http/testing/open-live";
import { consoleWithCluster, everywhere } from "@/server/identity/testing/console-with-people";
import { eventually, PASSWORD } from "@/server/testing/console-under-test";

describe("people", { timeout: 60_000 }, () => {
  const scene = consoleWithCluster();
  const { call, asOwner, read, idOf, statusOf, person, passwordLink, accept, disable, setRights } = scene;

  /** Opens a live socket for the rest of the test. */
  async function watch(cookie: string) {
    const socket = openLive(scene.tested.url, { cookie });
    onTestFinished(() => void socket.close());
    await new Promise((resolve) => socket.once("snapshot", resolve));
    return { socket, isCut: () => socket.disconnected };
  }
  const seenMinutesAgo = (userId: string, minutes: number) =>
    scene.prisma.session.updateMany({
      where: { userId },
      data: { seenAt: new Date(Date.now() - minutes * 60_000) },
    });
  const sessionOf = (userId: string) => scene.prisma.session.findFirstOrThrow({ where: { userId } });

  describe("whose access ends", () => {
    it("a disabled user is refused, and sessions and sockets are cut within 5 s (pcs CVE-2022-1049)", async () => {
      const { name, cookie, id } = await person(everywhere("administrator"));
      const { isCut } = await watch(cookie);
      const secret = await passwordLink(id);
      const began = performance.now();
      await disable(id);
      await eventually("cut", isCut, 5);
      expect(performance.now() - began).toBeLessThan(5000);
      expect(await statusOf(cookie)).toBe(401);
      // Neither the right password lets in, nor a link made before.
      await expect(scene.tested.signIn(PASSWORD, name)).rejects.toThrow(/401/);
      expect((await accept(secret, "another good one 17")).status).toBe(422);
      expect((await asOwner("POST", `people/${id}/password-links`)).status).toBe(422);
      await disable(id, false);
      expect(await statusOf(await scene.tested.signIn(PASSWORD, name))).toBe(200);
      expect(await statusOf(cookie), "the old session stays ended").toBe(401);
    });

    it("an ended session is dead within 5 s everywhere, and the other one lives (Rancher's tokens)", async () => {
      const { name, cookie: first, id } = await person();
      const second = await scene.tested.signIn(PASSWORD, name);
      expect(first).not.toBe(second);
      const [cut, lives] = [await watch(first), await watch(second)];
      const { body: sessions } = await call(first, "GET", `people/${id}/sessions`);
      const own = sessions.find((each: { own: boolean }) => each.own);
      expect(JSON.stringify(sessions)).not.toContain(first.split("=")[1]?.split(".")[0]);
      await asOwner("DELETE", `people/${id}/sessions/${own.id}`);
      await eventually("cut", cut.isCut, 5);
      expect([await statusOf(first), await statusOf(second), lives.isCut()]).toEqual([401, 200, false]);
    });

    it("a revoked role takes effect at once, for requests and on the socket", async () => {
      const { cookie, id } = await person(everywhere("administrator"));
      const { isCut } = await watch(cookie);
      const viewer = { console: null, clusters: { [scene.clusterId]: "viewer" } };
      await setRights(id, viewer);
      expect((await call(cookie, "POST", "join-tokens")).status).toBe(403);
      await eventually("cut", isCut, 5);
      await watch(cookie);
    });

    it("an unused session ends, and one that is used does not", async () => {
      const { id, cookie } = await person();
      const { isCut } = await watch(cookie);
      await seenMinutesAgo(id, 61);
      await eventually("cut", isCut, 5);
      expect(await statusOf(cookie)).toBe(401);
      expect(await statusOf(scene.owner)).toBe(200);
    });

    it("an open screen keeps the session in use, by the socket alone", async () => {
      const { id, cookie } = await person();
      // A use is recorded only if the last one that the socket knows of is over a minute old.
      await seenMinutesAgo(id, 50);
      const { socket } = await watch(cookie);
      await seenMinutesAgo(id, 50);
      socket.emit("present", {});
      await eventually("used", async () => (await sessionOf(id)).seenAt.getTime() > Date.now() - 10_000);
    });

    it("a session ends twelve hours after it began, however much it is used", async () => {
      const { id, cookie } = await person();
      const { createdAt, expiresAt } = await sessionOf(id);
      expect((expiresAt.getTime() - createdAt.getTime()) / 3600_000).toBeCloseTo(12, 2);
      for (let i = 0; i < 3; i++) await statusOf(cookie);
      expect((await sessionOf(id)).expiresAt).toEqual(expiresAt);
    });
  });

  describe("the last owner", () => {
    it("can be neither demoted nor disabled, and of two who demote each other one stays", async () => {
      const me = await idOf("admin");
      for (const { status, body } of [await setRights(me, everywhere("administrator")), await disable(me)])
        expect([status, body.code]).toEqual([422, "person.last-owner"]);
      const { cookie: other, id } = await person(everywhere("owner"));
      await scene.tested.confirmAll();
      // The owners stay locked until both requests wait for them: neither can end before the other was authorised.
      const requests = await scene.prisma.$transaction(
        async (transaction) => {
          await transaction.$queryRaw`SELECT "id" FROM "User" WHERE "role" = 'owner' FOR UPDATE`;
          const sent = [setRights(me, everywhere("viewer"), other), setRights(id, everywhere("viewer"))];
          const waiting = () => scene.prisma.$queryRaw<unknown[]>`SELECT pid FROM pg_locks WHERE NOT granted`;
          await eventually("both wait", async () => (await waiting()).length >= 2);
          return sent;
        },
        { timeout: 20_000 },
      );
      const said = await Promise.all(requests);
      expect(said.map(({ status }) => status).sort()).toEqual([200, 422]);
      const left = said[0]?.status === 200 ? other : scene.owner;
      for (const each of [me, id]) await setRights(each, everywhere("owner"), left);
      await setRights(id, everywhere("viewer"));
    });

    it("nothing is half-applied when a role is for a cluster that is not there", async () => {
      const { id } = await person(everywhere("operator"));
      const clusters = { [scene.clusterId]: "viewer", [nobody]: "viewer" };
      const { status, body } = await setRights(id, { console: null, clusters });
      expect([status, body.detail.fields]).toEqual([404, { [`clusters.${nobody}`]: "cluster.unknown" }]);
      const list = await read("people");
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
      expect((await setRights(id, rights)).status).toBe(400);
    });
  });
});
