import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import { DAY_MS } from "@/common/time-units";
import { triedDrill } from "@/features/drills/testing/cases";
import { defaultDays, type RetentionDays } from "@/features/retention/protocol";
import { deleteOld } from "@/features/retention/server/old-rows";
import type { Prisma } from "@/server/database/generated/client";
import { storedOperation } from "@/server/http/testing/stored-operation";
import { consoleWithCluster } from "@/server/identity/testing/console-with-people";

const NOW = Date.now();
const ago = (days: number) => new Date(NOW - days * DAY_MS);
const OLD = ago(1000);
const none: RetentionDays = { events: null, operations: null, revisions: null, availability: null };

const scene = consoleWithCluster();
const { asOwner, read } = scene;
let prisma: typeof scene.prisma;
let clusterId: string;
let servers: string[];
beforeAll(async () => {
  ({ prisma, clusterId, servers } = scene);
  // The scheduler would skip the old moves, and the job would delete rows before the tests count them.
  await scene.tested.endJob("scheduler");
  await scene.tested.endJob("retention");
});

/** Previews and sets the limits, and runs the job. Returns the preview, and the sizes of the batches by table. */
async function applied(limits: Partial<RetentionDays>) {
  const body = { days: { ...none, ...limits } };
  const { deleted } = (await asOwner("POST", "retention-previews", body)).body;
  await scene.tested.confirmAll();
  expect((await asOwner("PUT", "retention", body)).body.days).toEqual(body.days);
  const batches: Record<string, number[]> = {};
  for await (const { table, count } of deleteOld(scene.tested.parts.database, 90, Date.now()))
    if (count > 0) batches[table] = [...(batches[table] ?? []), count];
  return { deleted, batches };
}

/** Old events, a second apart and in the order of their sequence. */
const addEvents = (serverId: string | undefined, kind: string, from: number, count: number, at = OLD) =>
  prisma.$executeRaw`
    INSERT INTO "Event" ("serverId", "clusterId", "reporter", "boot", "sequence", "at", "occurredAt", "storedAt", "kind",
      "node", "params", "text")
    SELECT ${serverId}::uuid, ${clusterId}::uuid, 'alpha', 'b', n, at, at, at, ${kind}, 'alpha', '{}', ''
    FROM generate_series(${from}::int, ${from + count - 1}::int) n,
      LATERAL (SELECT ${at}::timestamptz + n * interval '1 s' AS at) AS time`;

const addOperation = async (change: Partial<Prisma.OperationCreateManyInput> = {}) =>
  (await prisma.operation.create({ data: storedOperation(OLD, { clusterId, ...change }) })).id;

const addWindow = (from: Date, pending: string | null = null) =>
  prisma.maintenanceWindow.create({
    data: { id: randomUUID(), clusterId, from, to: from, reason: "", by: "admin", unmanaged: false, pending },
  });

describe("retention", { timeout: 60_000 }, () => {
  it("a new console has the default limits, and refuses one below the minimum", async () => {
    expect(await read("retention")).toEqual({ days: defaultDays, keptFrom: none });
    const days = { ...defaultDays, availability: 365 };
    const { body } = await asOwner("POST", "retention-previews", { days });
    expect(Object.keys(body.detail.fields)).toEqual(["days.availability"]);
  });

  it("old events go in batches, but not without a limit, and not those that are still needed", async () => {
    await addEvents(servers[0], "link-up", 0, 2300);
    await addEvents(servers[0], "resource-started", 2300, 2010);
    await addEvents(servers[0], "link-down", 4310, 250);
    await addEvents(randomUUID(), "clock-set", 0, 2);
    await prisma.event.updateMany({ where: { kind: "clock-set", sequence: 0 }, data: { storedAt: ago(1) } });
    expect((await applied({})).batches).toEqual({});
    const { deleted, batches } = await applied({ events: 90 });
    expect([deleted.events, batches]).toEqual([2361, { Event: [2000, 361] }]);
    const left = await prisma.event.groupBy({ by: ["kind"], _count: true, orderBy: { kind: "asc" } });
    expect(left.map(({ kind, _count }) => [kind, _count])).toEqual([
      ["clock-set", 1],
      ["link-down", 200],
      ["resource-started", 2000],
    ]);
  });

  it("old operations go, except those that are still needed, and their ids stay taken", async () => {
    const gone = [
      await addOperation(),
      await addOperation({ type: "node.resume", subject: "alpha", requestedAt: ago(1001) }),
      await addOperation({ type: "node.evict", clusterId: randomUUID() }),
      await addOperation({ emergency: {}, acknowledgedBy: "second" }),
    ];
    const kept = [
      await addOperation({ emergency: {} }),
      await addOperation({ endedAt: ago(1) }),
      await addOperation({ state: "waiting", endedAt: null }),
      await addOperation({ state: "running", endedAt: null }),
      await addOperation({ type: "node.drain", subject: "alpha" }),
      await addOperation({ type: "node.evict" }),
      await addOperation({ type: "cluster.destroy", clusterId: randomUUID() }),
      await addOperation({ type: "cluster.update-servers" }),
    ];
    expect((await applied({ operations: 90 })).deleted.operations).toBe(gone.length);
    expect((await prisma.operation.findMany()).map(({ id }) => id).sort()).toEqual(kept.sort());
    const repeated = { id: gone[0], type: "cluster.maintenance", clusterId, on: true };
    const { body } = await asOwner("POST", "operations", repeated);
    expect(body).toMatchObject({ code: "operation.id-taken" });
    await prisma.operation.deleteMany();
  });

  it("old revisions go, except the newest, the one in force at the limit and the one before an eviction", async () => {
    await prisma.$executeRaw`
      INSERT INTO "DefinitionRevision" SELECT "clusterId", n, "definition", "author", "reason", "at", TRUE
      FROM "DefinitionRevision", generate_series(2, 30) n`;
    await prisma.$executeRaw`UPDATE "DefinitionRevision" SET "at" = ${OLD}::timestamptz + "revision" * interval '1 day'
      WHERE "revision" <= 6`;
    await prisma.cluster.update({ where: { id: clusterId }, data: { revision: 30 } });
    await addOperation({ type: "node.evict", startedAt: ago(997.5) });
    const waiting = await addOperation({ state: "waiting" });
    expect((await applied({ revisions: 90 })).deleted.revisions).toBe(0);
    await prisma.operation.delete({ where: { id: waiting } });
    const oldest = async () =>
      (await read(`clusters/${clusterId}/revisions`))
        .map(({ revision }: { revision: number }) => revision)
        .slice(-3);
    expect((await applied({ revisions: 90 })).deleted.revisions).toBe(4);
    expect(await oldest()).toEqual([7, 6, 2]);
    await prisma.definitionRevision.updateMany({ where: { revision: { gt: 2 } }, data: { at: ago(500) } });
    await applied({ revisions: 90 });
    expect(await oldest()).toEqual([12, 11, 2]);
    await prisma.operation.deleteMany();
  });

  it("measurements, windows and update runs go together, and the availability says so even after a longer limit", async () => {
    const span = { clusterId, group: "Web", target: "", up: true, from: OLD };
    await prisma.serviceSpan.createMany({
      data: [ago(900), ago(1)].map((to) => ({ ...span, id: randomUUID(), to })),
    });
    await addWindow(OLD);
    await addWindow(OLD, "end");
    await addOperation({ type: "cluster.update-servers" });
    const { deleted, batches } = await applied({ availability: 400, operations: 90 });
    expect(deleted).toMatchObject({ availability: 2, operations: 1 });
    expect(batches).toEqual({ ServiceSpan: [1], MaintenanceWindow: [1], Operation: [1] });
    await prisma.maintenanceWindow.deleteMany();
    await applied({ availability: 3000 });
    const report = await read(`clusters/${clusterId}/availability?period=${OLD.getUTCFullYear()}`);
    expect(report.deleted.measurementsBefore).toBeGreaterThanOrEqual(ago(400).getTime());
  });

  it("expired and ended records go without an owner's limit, and valid ones stay", async () => {
    const { id: userId } = await prisma.user.findFirstOrThrow();
    const channelId = randomUUID();
    await prisma.notificationChannel.create({
      data: {
        id: channelId,
        name: "",
        kind: "",
        enabled: false,
        settings: {},
        secrets: new Uint8Array(),
        rule: {},
        createdBy: "",
        createdAt: OLD,
      },
    });
    for (const isOver of [true, false]) {
      const id = randomUUID();
      const expiresAt = isOver ? OLD : ago(-1);
      const secret = { id, secretHash: id, createdBy: "admin", createdAt: OLD, expiresAt };
      await prisma.session.create({ data: { id, token: id, userId, expiresAt } });
      await prisma.verification.create({ data: { id, identifier: id, value: "", expiresAt } });
      await prisma.joinToken.create({ data: secret });
      await prisma.invitation.create({ data: { ...secret, name: id, clusterRoles: {} } });
      await prisma.apiToken.create({ data: { ...secret, name: id, clusterRoles: {}, dangerous: false } });
      const own = { id, clusterId, by: "admin" };
      await prisma.drill.create({
        data: { ...own, plan: {}, scheduled: false, startedAt: isOver ? OLD : ago(89) },
      });
      const state = isOver ? "failed" : "started";
      await prisma.scheduledMove.create({ data: { ...own, group: id, node: "alpha", at: OLD, state } });
      await prisma.backup.create({
        data: { id, requestedAt: OLD, state: isOver ? "failed" : "succeeded", place: {}, name: id },
      });
      await prisma.notificationAlert.create({
        data: { id, clusterId, begin: OLD, endedAt: isOver ? OLD : null, alert: {} },
      });
      const message = { part: "", kind: "", level: "", title: "", text: "", at: OLD, dueAt: OLD };
      await prisma.notificationDelivery.create({
        data: { ...message, id, channelId, alertId: id, state: isOver ? "sent" : "waiting" },
      });
    }
    const tables =
      "Session Verification JoinToken Invitation ApiToken Drill ScheduledMove Backup NotificationAlert NotificationDelivery";
    expect((await applied({})).batches).toEqual(
      Object.fromEntries(tables.split(" ").map((table) => [table, [1]])),
    );
    await prisma.$transaction([
      prisma.drill.deleteMany(),
      prisma.backup.deleteMany(),
      prisma.scheduledMove.deleteMany(),
    ]);
  });
});

describe("lists", { timeout: 60_000 }, () => {
  beforeAll(async () => {
    for (let i = 0; i < 5; i++) {
      const id = randomUUID();
      await prisma.drill.create({
        data: { id, clusterId, plan: triedDrill, by: "", scheduled: false, startedAt: ago(1) },
      });
      const place = { kind: "directory", path: "/srv/backups" };
      await prisma.backup.create({ data: { id, requestedAt: ago(1), state: "failed", place, name: id } });
      await addOperation({ type: "cluster.destroy", clusterId: id });
      const window = { from: ago(-1 - i).getTime(), minutes: 1 };
      await asOwner("POST", `clusters/${clusterId}/maintenance-windows`, window);
    }
  });

  it.each([
    "clusters/ID/revisions",
    "clusters/ID/drills",
    "clusters/ID/maintenance-windows",
    "past-clusters",
    "backups",
  ])("the pages of %s together are the list that a request without pages gets", async (path) => {
    const cursors = async (query: string): Promise<unknown[]> => {
      const answer = await read(path.replace("ID", clusterId) + query);
      return (answer.backups ?? answer).map(
        (item: { id?: string; revision?: number }) => item.id ?? item.revision,
      );
    };
    const whole = await cursors("");
    expect(whole.length).toBeGreaterThan(4);
    const pages = [await cursors("?limit=2")];
    while (pages.at(-1)?.length === 2) pages.push(await cursors(`?limit=2&before=${pages.flat().at(-1)}`));
    expect([pages[0]?.length, pages.flat()]).toEqual([2, whole]);
    if (typeof whole[0] === "string")
      expect((await read(`${path.replace("ID", clusterId)}?before=${randomUUID()}`)).code).toBe(
        "page.unknown",
      );
  });

  it("an old period has its incidents, however many events came later", async () => {
    const lost = ago(2000);
    await addEvents(servers[1], "node-lost", 0, 1, lost);
    await addEvents(servers[1], "fenced", 1, 1, lost);
    await addEvents(servers[1], "resource-stopped", 2, 8000);
    const period = `from=${ago(2001).getTime()}&to=${ago(1999).getTime()}`;
    expect(await read(`clusters/${clusterId}/incidents?${period}`)).toMatchObject([{ subject: "alpha" }]);
  });
});
