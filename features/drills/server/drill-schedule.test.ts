import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { plannedFailures } from "@/features/drills/server/drill-failures";
import { DrillStore } from "@/features/drills/server/drill-store";
import { triedDrill } from "@/features/drills/testing/cases";
import { failedDrill } from "@/features/notifications/server/failed-drill";
import type { AuditEntry } from "@/protocol/audit";
import { resourceDefinitionSchema } from "@/protocol/definition";
import { operationRequestSchema } from "@/protocol/operation";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";
import { standInNodes } from "@/server/testing/stand-in-nodes";

describe("a drill that is scheduled", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let owner: string;
  let clusterId: string;
  let nodes: Awaited<ReturnType<typeof standInNodes>>;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    owner = await tested.signIn();
    const address = (name: string, ip: string) =>
      resourceDefinitionSchema.parse({ name, type: "ocf:heartbeat:IPaddr2", parameters: { ip } });
    const placed = withMember(triedDefinition(), "Web", address("Place", "192.0.2.80"));
    const definition = withMember(placed, "Web", address("Local", "127.0.0.1"));
    const joined = await joinedCluster(tested, owner, { definition });
    clusterId = joined.clusterId;
    nodes = await standInNodes(tested, joined, {}, {});
  }, 60_000);
  afterAll(() => {
    nodes?.close();
    return tested?.stop();
  });

  const plan = { ...triedDrill, failure: { kind: "service-killed", resource: "Server" } };
  /** A new operator schedules the drill. */
  const scheduleAs = async (name: string, inMs = 1500) => {
    const cookie = await tested.addPerson(owner, name, { console: "operator", clusters: {} });
    const wanted = { plan, at: Date.now() + inMs, every: "once", confirmName: null };
    const path = `/api/v1/clusters/${clusterId}/drill-schedules`;
    const { status, body } = await tested.call("POST", path, cookie, wanted);
    expect([status, body.detail]).toEqual([200, undefined]);
  };
  const drillsInAudit = async (): Promise<AuditEntry[]> =>
    (await tested.call("GET", "/api/v1/audit?action=drill.run", owner)).body.entries;
  const asked = () =>
    tested.parts.database.prisma.operation.count({ where: { type: "drill.run", clusterId } });

  it("is requested in its creator's name while the creator has the role", async () => {
    await scheduleAs("keeper");
    await eventually("it was asked for", async () => (await asked()) === 1);
  });

  it("is in the audit with its values", async () => {
    const accepted = await eventually("the entry", async () =>
      (await drillsInAudit()).find(({ outcome }) => outcome === "accepted"),
    );
    expect(accepted).toMatchObject({ user: "keeper", clusterId });
    expect(accepted.values).toContain("service-killed");
  });

  it("is removed visibly, and refused if due, once its creator has lost the role", async () => {
    await scheduleAs("leaver", 3_600_000);
    const { body: people } = await tested.call("GET", "/api/v1/people", owner);
    const leaver = people.find(({ name }: { name: string }) => name === "leaver");
    await tested.call("PUT", `/api/v1/people/${leaver.id}/disabled`, owner, { disabled: true });
    const notice = await eventually("the notice", () =>
      tested.parts.clusters.state(clusterId)?.attention.find(({ kind }) => kind === "schedules-dropped"),
    );
    expect(notice.causes.map(({ fallback }) => fallback)).toEqual(["Scheduled drills of leaver: 1"]);
    expect(await tested.parts.database.prisma.drillSchedule.count()).toBe(0);

    const due = operationRequestSchema.parse({ id: randomUUID(), type: "drill.run", clusterId, plan });
    await expect(tested.parts.featureParts.requestFor(due, "leaver")).rejects.toThrow(/operator/);
    const refused = (await drillsInAudit()).find(({ outcome }) => outcome === "refused");
    expect(refused).toMatchObject({ user: "leaver", problem: "access.refused-cluster", clusterId });
    expect(await asked()).toBe(1);
  });

  it("that was missed is listed as refused, with its reason, and notified", async () => {
    const { database } = tested.parts;
    const row = { id: randomUUID(), operationId: randomUUID(), clusterId, plan, by: "admin", every: "once" };
    await database.prisma.drillSchedule.create({ data: { ...row, at: new Date(Date.now() - 3_600_000) } });
    const path = `/api/v1/clusters/${clusterId}/drills/${row.operationId}`;
    const drill = await eventually(
      "the drill",
      async () => (await tested.call("GET", path, owner)).body.drill,
    );
    expect(drill).toMatchObject({ scheduled: true, state: "refused", problem: { code: "schedule.late" } });
    const [newest] = await plannedFailures(database)(clusterId);
    expect(newest?.causedFailure).toBe(false);
    expect(newest && failedDrill(newest, clusterId, Date.now())?.alert).toMatchObject({
      id: row.operationId,
      kind: "drill-failed",
    });
  });

  it("returns to the 31st after a shorter month", async () => {
    const { database } = tested.parts;
    const store = new DrillStore(database);
    const on = (day: string) => new Date(`2099-${day}T03:00`);
    const row = { id: randomUUID(), operationId: randomUUID(), clusterId, plan, by: "admin", every: "month" };
    await database.prisma.drillSchedule.create({ data: { ...row, at: on("01-31") } });
    for (const now of [on("01-31").getTime(), on("02-28").getTime()])
      for (const due of await store.due(now)) await store.advance(due, now);
    expect((await store.schedules(clusterId)).map(({ at }) => new Date(at))).toEqual([on("03-31")]);
    await store.remove(clusterId, row.id);
  });

  it("is refused beyond 100, also among simultaneous requests", async () => {
    const { drillSchedule } = tested.parts.database.prisma;
    const wanted = { plan, at: Date.now() + 3_600_000, every: "week" };
    const row = { ...wanted, clusterId, by: "admin", at: new Date(wanted.at) };
    await drillSchedule.createMany({
      data: Array.from({ length: 99 }, () => ({ ...row, id: randomUUID(), operationId: randomUUID() })),
    });
    const path = `/api/v1/clusters/${clusterId}/drill-schedules`;
    const answers = await Promise.all([1, 2, 3].map(() => tested.call("POST", path, owner, wanted)));
    expect(answers.flatMap(({ body }) => body.code ?? [])).toEqual(Array(2).fill("drill-schedule.too-many"));
    await drillSchedule.deleteMany();
  });

  it("is neither scheduled nor run with a probe outside the cluster's subnets", async () => {
    const aimed = {
      ...plan,
      probes: [{ group: "Web", address: "127.0.0.1", port: Number(new URL(tested.url).port) }],
    };
    const post = async (path: string, body: object) =>
      (await tested.call("POST", `/api/v1/${path}`, owner, body)).body;
    const wanted = { plan: aimed, at: Date.now() + 3_600_000, every: "once" };
    expect((await post(`clusters/${clusterId}/drill-schedules`, wanted)).code).toBe("drill.foreign-address");
    const { obstacles } = await post(`clusters/${clusterId}/drill-checks`, { plan: aimed });
    expect(obstacles[0].code).toBe("drill.foreign-address");
    const { operations } = tested.parts.featureParts;
    await eventually("the first drill has ended", () => operations.changeOf(clusterId) === null);
    const { id } = await post("operations", { id: randomUUID(), type: "drill.run", clusterId, plan: aimed });
    await eventually("it has ended", () => operations.changeOf(clusterId) === null);
    expect((await operations.get(id)).steps.map(({ title }) => title.code)).toEqual([
      "drill.foreign-address",
    ]);
  });

  it("is deleted when its cluster ends", async () => {
    await scheduleAs("planner", 3_600_000);
    const { clusters, database } = tested.parts;
    const schedules = () => database.prisma.drillSchedule.count({ where: { clusterId } });
    expect(await schedules()).toBe(1);
    await clusters.remove(clusterId);
    expect(await schedules()).toBe(0);
  });
});
