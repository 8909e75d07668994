import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { serverFeatures } from "@/features/server";
import { api, type EndpointName } from "@/protocol/api";
import type { AuditEntry } from "@/protocol/audit";
import { mergedParts } from "@/protocol/feature-list";
import { subjectNames } from "@/server/audit/subject-names";
import { createHandlers } from "@/server/http/api-handlers";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

describe("the audit", () => {
  let tested: ConsoleUnderTest;
  let cookie: string;
  let noisy: string;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    noisy = await tested.addPerson(await tested.signIn(), "noisy", {
      console: "administrator",
      clusters: {},
    });
    cookie = await tested.signIn();
  }, 60_000);
  afterAll(() => tested?.stop());

  const list = async (query = ""): Promise<AuditEntry[]> =>
    (await tested.call("GET", `/api/v1/audit${query}`, cookie)).body.entries;
  const verify = async () => (await tested.call("GET", "/api/v1/audit/verification", cookie)).body;
  const sql = (text: string) => tested.parts.database.prisma.$executeRawUnsafe(text);

  it("records who did what, from where, and the result", async () => {
    const { body: token } = await tested.call("POST", "/api/v1/join-tokens", cookie, { uses: 3 });
    await tested.call("DELETE", `/api/v1/join-tokens/${token.id}`, cookie);
    const [revoked, created, signedIn] = await list();
    expect(revoked).toMatchObject({ user: "admin", action: "token.revoke", outcome: "succeeded" });
    expect(revoked?.values).toContain(token.id);
    expect(revoked?.address).toMatch(/127\.0\.0\.1/);
    expect(created).toMatchObject({ user: "admin", action: "token.create" });
    expect(JSON.parse(created?.values ?? "")).toEqual({ uses: 3, made: token.id });
    expect(signedIn).toMatchObject({ user: "admin", action: "session.sign-in", outcome: "succeeded" });
  });

  it("records refusals too: a wrong password, an unknown user, an invalid value", async () => {
    await expect(tested.signIn("wrong password")).rejects.toThrow(/401/);
    const group = "\u0000Web";
    const asked = { id: randomUUID(), type: "group.move", clusterId: randomUUID(), group, node: "alpha" };
    await tested.call("POST", "/api/v1/operations", cookie, asked);
    await tested.call("POST", "/api/v1/operations", "", asked);
    await tested.call("POST", "/api/v1/operations", cookie, { type: "nonsense" });
    const refused = await list("?outcome=refused");
    expect(refused.map(({ user, action, problem }) => [user, action, problem])).toEqual([
      ["admin", "operation.request", "input.invalid"],
      [null, "operation.request", "sign-in.needed"],
      ["admin", "group.move", "input.invalid"],
      [null, "session.sign-in", "password.wrong"],
    ]);
  });

  it("records an unknown user's refusals once a minute, so that it cannot be flooded", async () => {
    const before = (await list()).length;
    for (let i = 0; i < 30; i++) await tested.call("GET", "/api/v1/state", "");
    expect((await list()).length - before).toBe(1);
  });

  it("nor by ever other names at sign-in", async () => {
    const before = (await list()).length;
    await Promise.all(
      Array.from({ length: 40 }, (_, i) => tested.signIn("wrong password", `guess${i}`).catch(() => {})),
    );
    expect((await list()).length - before).toBeLessThanOrEqual(31);
  });

  it("holds no secret, however it was sent", async () => {
    const secret = "planted-horse-battery";
    await tested.signIn(secret).catch(() => {});
    await tested.call("POST", "/api/v1/operations", cookie, {
      id: randomUUID(),
      type: "fencing.check",
      clusterId: null,
      serverIds: [randomUUID()],
      devices: [],
      secrets: { switch: { password: secret } },
    });
    const [newest] = await list();
    expect(newest?.action).toBe("fencing.check");
    const rows = await tested.parts.database.prisma.auditEntry.findMany();
    expect(JSON.stringify(rows)).not.toContain(secret);
    expect(
      (await fetch(`${tested.url}/api/v1/audit/export?format=csv`, { headers: { cookie } })).status,
    ).toBe(200);
  });

  describe("of a cluster", () => {
    let clusterId: string;
    let path: string;
    beforeAll(async () => {
      ({ clusterId } = await joinedCluster(tested, cookie));
      path = `/api/v1/clusters/${clusterId}`;
    });
    const address = (name: EndpointName) => api[name].path.replace("{id}", clusterId);
    const validate = (as: string) =>
      tested.call("POST", address("validateResource"), as, {
        type: "ocf:heartbeat:anything",
        parameters: { binfile: "/bin/true", password: "planted-horse-battery" },
      });

    it("takes the cluster from the path, whatever the body names", async () => {
      await tested.call("POST", `${path}/maintenance-windows`, cookie, { minutes: 1 });
      await tested.call("POST", `${path}/maintenance-windows`, cookie, { clusterId: randomUUID() });
      const found = await list(`?action=maintenance-window.add&clusterId=${clusterId}`);
      expect(found.map(({ outcome }) => outcome)).toEqual(["refused", "succeeded"]);
    });

    it("records a program that nodes ran over the caller's text, and repeated requests only once", async () => {
      const { hub } = tested.parts.featureParts;
      const spies = [
        vi.spyOn(hub, "isConnected").mockReturnValue(true),
        vi
          .spyOn(hub, "runTask")
          .mockImplementation(
            async (_server, type) =>
              (type === "resource.validate"
                ? { valid: true, supported: true, output: "" }
                : { types: [] }) as never,
          ),
      ];
      for (let i = 0; i < 3; i++) {
        await validate(cookie);
        await tested.call("GET", address("listResourceTypes"), cookie);
      }
      for (const spy of spies) spy.mockRestore();
      const [check, ...repeated] = await list("?action=run.resource-check");
      expect(repeated).toEqual([]);
      expect(check).toMatchObject({ user: "admin", clusterId, outcome: "succeeded" });
      expect(JSON.parse(check?.values ?? "").parameters).toEqual({ binfile: "/bin/true", password: "•••" });
      expect(await list("?action=run.read")).toMatchObject([
        { clusterId, values: expect.stringContaining("listResourceTypes") },
      ]);
    });

    it("records 30 refusals of a person in a minute, but still every run and other people's refusals", async () => {
      const before = (await list("?user=noisy")).length;
      await Promise.all(Array.from({ length: 50 }, () => tested.call("GET", "/api/v1/people", noisy)));
      await validate(noisy);
      const entries = await list("?user=noisy");
      expect(entries.length - before).toBe(32);
      expect(entries.slice(0, 2)).toMatchObject([
        { action: "run.resource-check", outcome: "failed", problem: "cluster.unreachable" },
        { action: "audit.throttle" },
      ]);
      await tested.call("DELETE", `/api/v1/join-tokens/${randomUUID()}`, cookie);
      expect((await list())[0]).toMatchObject({ user: "admin", outcome: "refused" });
    });

    it("leaves out no GET endpoint that gives a node a task", async () => {
      const runTask = vi.fn(() => Promise.reject(new Error("no node answers")));
      const hub = { ...tested.parts.featureParts.hub, isConnected: () => true, runTask };
      const handlers = createHandlers({ ...tested.parts.featureParts, hub });
      const by = { via: "session", user: { name: "admin", rights: { console: "owner", clusters: {} } } };
      const working: EndpointName[] = [];
      for (const name of Object.keys(api) as EndpointName[]) {
        if (api[name].method !== "get") continue;
        runTask.mockClear();
        const query = api[name].query.safeParse({}).data ?? {};
        const request = { params: { id: clusterId, name: "Web" }, query, body: {}, by };
        await Promise.resolve(request as never)
          .then(handlers[name] as () => unknown)
          .catch(() => undefined);
        if (runTask.mock.calls.length > 0) working.push(name);
      }
      expect(working).toContain("listResourceTypes");
      expect(working.filter((name) => api[name].audit === null)).toEqual([]);
    });
  });

  it("neither shows nor searches an old password that an earlier release recorded", async () => {
    const action = "session.change-password";
    await tested.parts.featureParts.audit.record({
      user: "admin",
      address: "",
      action,
      clusterId: null,
      operationId: null,
      subject: "",
      values: JSON.stringify({ current: "hunter2" }),
      reason: "",
      outcome: "refused",
      problem: "password.weak",
    });
    expect(await list(`?action=${action}`)).toMatchObject([{ values: "{}" }]);
    expect(await list("?text=hunter")).toEqual([]);
    expect((await verify()).breach).toBeNull();
  });

  it("names the object of every change whose path has only an id", () => {
    const named = { ...subjectNames, ...mergedParts(serverFeatures, "subjectNames") };
    const collections = Object.values(api).flatMap(({ audit, path }) =>
      audit ? (/^\/api\/v1\/([\w-]+)\/\{id\}/.exec(path)?.[1] ?? []) : [],
    );
    // Entries have fields for clusters and operations. Join lines and backups have no names.
    expect([...new Set(collections)].filter((each) => !(each in named)).sort()).toEqual([
      ...["backups", "clusters", "join-tokens", "operations"],
    ]);
  });

  it("is filtered, and goes on page by page", async () => {
    expect((await list("?action=token.create")).every(({ action }) => action === "token.create")).toBe(true);
    expect(await list("?user=nobody")).toEqual([]);
    const { body: first } = await tested.call("GET", "/api/v1/audit?limit=2", cookie);
    const { body: second } = await tested.call("GET", `/api/v1/audit?limit=2&before=${first.next}`, cookie);
    expect([...first.entries, ...second.entries].map(({ id }: AuditEntry) => id)).toEqual(
      (await list()).slice(0, 4).map(({ id }) => id),
    );
  });

  it("cannot be changed through the database without breaking the chain", async () => {
    await expect(sql(`UPDATE "AuditEntry" SET "user" = 'eve'`)).rejects.toThrow(
      /neither changed nor taken away/,
    );
    await expect(sql(`DELETE FROM "AuditEntry"`)).rejects.toThrow(/neither changed nor taken away/);
    await expect(sql(`TRUNCATE "AuditEntry"`)).rejects.toThrow(/neither changed nor taken away/);
    expect(await verify()).toMatchObject({ breach: null });
    await sql(`ALTER TABLE "AuditEntry" DISABLE TRIGGER "AuditEntry_append_only"`);
    await sql(`UPDATE "AuditEntry" SET "user" = 'eve' WHERE "id" = 2`);
    expect((await verify()).breach).toEqual({ id: 2, why: "altered" });
    await sql(`UPDATE "AuditEntry" SET "user" = 'admin' WHERE "id" = 2`);
    expect((await verify()).breach).toBeNull();
    const [newest] = await list("?limit=1");
    await sql(`DELETE FROM "AuditEntry" WHERE "id" = ${newest?.id}`);
    expect((await verify()).breach).toEqual({ id: newest?.id, why: "cut-off" });
    await rm(join(tested.dataDir, "audit-head"));
    expect((await verify()).breach).toMatchObject({ why: "unanchored" });
  });

  it("goes on while the database is away, and has it afterwards", async () => {
    const { database } = tested.parts;
    const pid = database.postgresPid;
    if (pid) process.kill(pid, "SIGKILL");
    await eventually("the database is seen to be down", () => database.state === "down");
    await tested.call("POST", "/api/v1/join-tokens", cookie);
    await eventually("it is up again", () => database.state === "up", 30);
    const [newest] = await eventually("the refused request is there", async () => {
      const found = await list("?outcome=refused&action=token.create");
      return found.length > 0 ? found : null;
    });
    expect(newest?.problem).toBe("database.down");
  });
});
