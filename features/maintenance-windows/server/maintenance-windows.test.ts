import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import { WindowStore } from "@/features/maintenance-windows/server/window-store";
import { bearerOf, consoleWithCluster, everywhere } from "@/server/identity/testing/console-with-people";
import { eventually } from "@/server/testing/console-under-test";

const scene = consoleWithCluster();

const call = async (method: string, body?: object, rest = "") =>
  (await scene.asOwner(method, `clusters/${scene.clusterId}/maintenance-windows${rest}`, body)).body;
const notice = () =>
  scene.tested.parts.clusters
    .state(scene.clusterId)
    ?.attention.find(({ kind }) => kind === "maintenance-window");

it("a window cannot begin in the past or last longer than a week", async () => {
  expect((await call("POST", { from: Date.now() - 120_000, minutes: 10 })).detail.fields).toEqual({
    from: "time.past",
  });
  expect((await call("POST", { minutes: 10_081 })).detail.fields).toHaveProperty("minutes");
});

it("of two overlapping windows one is refused, and a planned one can be removed", async () => {
  const later = { from: Date.now() + 3_600_000, minutes: 10 };
  const answers = await Promise.all([call("POST", later), call("POST", later)]);
  expect(answers.flatMap(({ code }) => code ?? [])).toEqual(["maintenance-window.overlaps"]);
  const [{ id }] = await call("GET");
  await call("DELETE", undefined, `/${id}`);
  expect(await call("GET")).toEqual([]);
});

it("an open window is shown to everybody, and stays on record when it is ended early", async () => {
  const { id } = await call("POST", { minutes: 30, reason: "new switch" });
  expect((await eventually("the notice", notice)).phrase.params).toEqual({ minutes: 30 });
  await call("DELETE", undefined, `/${id}`);
  await eventually("the notice is gone", () => !notice());
  const [ended] = await call("GET");
  expect(ended.to).toBeLessThanOrEqual(Date.now());
  await call("DELETE", undefined, `/${id}`);
  expect(await call("GET")).toEqual([ended]);
});

it("a window that is ended before its maintenance could begin has nothing left to do", async () => {
  const { id } = await call("POST", { minutes: 30, unmanaged: true });
  const stored = () => scene.prisma.maintenanceWindow.findUniqueOrThrow({ where: { id } });
  expect((await stored()).pending).toBe("begin");
  await call("DELETE", undefined, `/${id}`);
  expect((await stored()).pending).toBeNull();
});

it("planned work is removed visibly when its creator loses the role or its token, and other work stays", async () => {
  const { cookie: leaver } = await scene.person(everywhere("administrator"), "leaver");
  await scene.tested.confirmAll();
  const token = (name: string, kind?: "service") => scene.makeToken(scene.owner, { name }, kind);
  const gone = await token("gone");
  const tokens = [gone, await token("mine"), await token("deploy", "service")];
  const plan = (as: string, method: string, what: string, body: object) =>
    scene.call(as, method, `clusters/${scene.clusterId}/${what}`, body);
  const inHours = (hours: number) => Date.now() + hours * 3_600_000;
  for (const [i, as] of [leaver, scene.owner, ...tokens.map(bearerOf)].entries())
    await plan(as, "POST", "maintenance-windows", { from: inHours(i + 1), minutes: 10 });
  await plan(leaver, "POST", "maintenance-windows", { minutes: 10 });
  await plan(leaver, "POST", "scheduled-moves", { group: "Web", node: "alpha", at: inHours(1) });
  await plan(leaver, "PUT", "update-window", { updates: "all", from: inHours(1), to: inHours(2) });

  await scene.prisma.user.update({ where: { username: "leaver" }, data: { role: "viewer" } });
  await scene.asOwner("DELETE", `api-tokens/${gone.body.id}`);
  const causes = () =>
    scene.tested.parts.clusters
      .state(scene.clusterId)
      ?.attention.find(({ kind }) => kind === "schedules-dropped")
      ?.causes.map(({ fallback }) => fallback)
      .sort();
  await expect
    .poll(causes, { timeout: 20_000 })
    .toEqual([
      "Maintenance windows of admin (gone): 1",
      "Maintenance windows of leaver: 1",
      "Scheduled moves of leaver: 1",
      "Scheduled updates of leaver: 1",
    ]);
  const left = (await call("GET")).filter(({ to }: { to: number }) => to > Date.now());
  expect(left.map(({ by }: { by: string }) => by)).toEqual([
    "service deploy",
    "admin (mine)",
    "admin",
    "leaver",
  ]);
  expect(await scene.audited("action=schedule.drop")).toHaveLength(4);
}, 30_000);

it("a cluster has at most 100 planned windows, and old ones are not among those that are read every second", async () => {
  const { clusterId, tested } = scene;
  const { database } = tested.parts;
  const onDay = (day: number) => {
    const from = Date.now() + day * 24 * 3_600_000;
    const times = { from: new Date(from), to: new Date(from + 60_000) };
    return { id: randomUUID(), clusterId, ...times, reason: "", by: "admin", unmanaged: false };
  };
  await database.prisma.maintenanceWindow.deleteMany();
  await database.prisma.maintenanceWindow.createMany({
    data: [onDay(-30), onDay(-1), ...Array.from({ length: 100 }, (_, i) => onDay(i + 1))],
  });
  const store = new WindowStore(database);
  await store.load(clusterId);
  expect([store.of(clusterId).length, store.recent(clusterId).length]).toEqual([102, 101]);
  const plan = { minutes: 1, reason: "", unmanaged: false };
  await expect(store.add(clusterId, { ...plan, from: Date.now() + 3_600_000 }, "admin")).rejects.toThrow(
    /at most 100/,
  );
  await store.add(clusterId, { ...plan, from: null }, "admin");
});
