import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { serverFeatures } from "@/features/server";
import { api, type EndpointName } from "@/protocol/api";
import type { AuditEntry } from "@/protocol/audit";
import { mergedParts } from "@/protocol/feature-list";
import { subjectNames } from "@/server/audit/subject-names";
import { createHandlers } from "@/server/http/api-handlers";
import { consoleWithOwner, everywhere } from "@/server/identity/testing/console-with-people";
import { eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

describe("the audit", () => {
  const scene = consoleWithOwner();
  const { call, asOwner, read, audited, person } = scene;
  let noisy: string;
  beforeAll(async () => {
    noisy = (await person(everywhere("administrator"), "noisy")).cookie;
  });

  const verify = () => read("audit/verification");
  const sql = (text: string) => scene.prisma.$executeRawUnsafe(text);

  it("records who did what, from where, and the result", async () => {
    await scene.tested.signIn();
    const { body: token } = await asOwner("POST", "join-tokens", { uses: 3 });
    await asOwner("DELETE", `join-tokens/${token.id}`);
    const [revoked, created, signedIn] = await audited();
    expect(revoked).toMatchObject({ user: "admin", action: "token.revoke", outcome: "succeeded" });
    expect(revoked?.values).toContain(token.id);
    expect(revoked?.address).toMatch(/127\.0\.0\.1/);
    expect(created).toMatchObject({ user: "admin", action: "token.create" });
    expect(JSON.parse(created?.values ?? "")).toEqual({ uses: 3, made: token.id });
    expect(signedIn).toMatchObject({ user: "admin", action: "session.sign-in", outcome: "succeeded" });
  });

  it("records refusals too: a wrong password, an unknown user, an invalid value", async () => {
    await expect(scene.tested.signIn("wrong password")).rejects.toThrow(/401/);
    const group = "\u0000Web";
    const asked = { id: randomUUID(), type: "group.move", clusterId: randomUUID(), group, node: "alpha" };
    await asOwner("POST", "operations", asked);
    await call("", "POST", "operations", asked);
    await asOwner("POST", "operations", { type: "nonsense" });
    const refused = await audited("outcome=refused");
    expect(refused.map(({ user, action, problem }) => [user, action, problem])).toEqual([
      ["admin", "operation.request", "input.invalid"],
      [null, "operation.request", "sign-in.needed"],
      ["admin", "group.move", "input.invalid"],
      [null, "session.sign-in", "password.wrong"],
    ]);
  });

  it("records an unknown user's refusals once a minute, so that it cannot be flooded", async () => {
    const before = (await audited()).length;
    for (let i = 0; i < 30; i++) await call("", "GET", "state");
    expect((await audited()).length - before).toBe(1);
  });

  it("nor by ever other names at sign-in", async () => {
    const before = (await audited()).length;
    await Promise.all(
      Array.from({ length: 40 }, (_, i) =>
        scene.tested.signIn("wrong password", `guess${i}`).catch(() => {}),
      ),
    );
    expect((await audited()).length - before).toBeLessThanOrEqual(31);
  });

  it("holds no secret, however it was sent", async () => {
    const secret = "planted-horse-battery";
    await scene.tested.signIn(secret).catch(() => {});
    await asOwner("POST", "operations", {
      id: randomUUID(),
      type: "fencing.check",
      clusterId: null,
      serverIds: [randomUUID()],
      devices: [],
      secrets: { switch: { password: secret } },
    });
    const [newest] = await audited();
    expect(newest?.action).toBe("fencing.check");
    const rows = await scene.prisma.auditEntry.findMany();
    expect(JSON.stringify(rows)).not.toContain(secret);
    expect((await asOwner("GET", "audit/export?format=csv")).status).toBe(200);
  });

  describe("of a cluster", () => {
    let clusterId: string;
    beforeAll(async () => {
      ({ clusterId } = await joinedCluster(scene.tested, scene.owner));
    });
    const address = (name: EndpointName) => api[name].path.replace("{id}", clusterId);
    const validate = (as: string) =>
      scene.tested.call("POST", address("validateResource"), as, {
        type: "ocf:heartbeat:anything",
        parameters: { binfile: "/bin/true", password: "planted-horse-battery" },
      });

    it("takes the cluster from the path, whatever the body names", async () => {
      const path = `clusters/${clusterId}/maintenance-windows`;
      await asOwner("POST", path, { minutes: 1 });
      await asOwner("POST", path, { clusterId: randomUUID() });
      const found = await audited(`action=maintenance-window.add&clusterId=${clusterId}`);
      expect(found.map(({ outcome }) => outcome)).toEqual(["refused", "succeeded"]);
    });

    it("records a program that nodes ran over the caller's text, and repeated requests only once", async () => {
      const { hub } = scene.tested.parts.featureParts;
      const answer = (type: string) =>
        type === "resource.validate" ? { valid: true, supported: true, output: "" } : { types: [] };
      const spies = [
        vi.spyOn(hub, "isConnected").mockReturnValue(true),
        vi.spyOn(hub, "runTask").mockImplementation(async (_server, type) => answer(type) as never),
      ];
      for (let i = 0; i < 3; i++) {
        await validate(scene.owner);
        await scene.tested.call("GET", address("listResourceTypes"), scene.owner);
      }
      for (const spy of spies) spy.mockRestore();
      const [check, ...repeated] = await audited("action=run.resource-check");
      expect(repeated).toEqual([]);
      expect(check).toMatchObject({ user: "admin", clusterId, outcome: "succeeded" });
      expect(JSON.parse(check?.values ?? "").parameters).toEqual({ binfile: "/bin/true", password: "•••" });
      expect(await audited("action=run.read")).toMatchObject([
        { clusterId, values: expect.stringContaining("listResourceTypes") },
      ]);
    });

    it("records 30 refusals of a person in a minute, but still every run and other people's refusals", async () => {
      const before = (await audited("user=noisy")).length;
      await Promise.all(Array.from({ length: 50 }, () => call(noisy, "GET", "people")));
      await validate(noisy);
      const entries = await audited("user=noisy");
      expect(entries.length - before).toBe(32);
      expect(entries.slice(0, 2)).toMatchObject([
        { action: "run.resource-check", outcome: "failed", problem: "cluster.unreachable" },
        { action: "audit.throttle" },
      ]);
      await asOwner("DELETE", `join-tokens/${randomUUID()}`);
      expect((await audited())[0]).toMatchObject({ user: "admin", outcome: "refused" });
    });

    it("leaves out no GET endpoint that gives a node a task", async () => {
      const runTask = vi.fn(() => Promise.reject(new Error("no node answers")));
      const hub = { ...scene.tested.parts.featureParts.hub, isConnected: () => true, runTask };
      const handlers = createHandlers({ ...scene.tested.parts.featureParts, hub });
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
    await scene.tested.parts.featureParts.audit.record({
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
    expect(await audited(`action=${action}`)).toMatchObject([{ values: "{}" }]);
    expect(await audited("text=hunter")).toEqual([]);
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
    expect((await audited("action=token.create")).every(({ action }) => action === "token.create")).toBe(
      true,
    );
    expect(await audited("user=nobody")).toEqual([]);
    const first = await read("audit?limit=2");
    const second = await read(`audit?limit=2&before=${first.next}`);
    expect([...first.entries, ...second.entries].map(({ id }: AuditEntry) => id)).toEqual(
      (await audited()).slice(0, 4).map(({ id }) => id),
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
    const [newest] = await audited("limit=1");
    await sql(`DELETE FROM "AuditEntry" WHERE "id" = ${newest?.id}`);
    expect((await verify()).breach).toEqual({ id: newest?.id, why: "cut-off" });
    await rm(join(scene.tested.dataDir, "audit-head"));
    expect((await verify()).breach).toMatchObject({ why: "unanchored" });
  });

  it("goes on while the database is away, and has it afterwards", async () => {
    const { database } = scene.tested.parts;
    const pid = database.postgresPid;
    if (pid) process.kill(pid, "SIGKILL");
    await eventually("the database is seen to be down", () => database.state === "down");
    await asOwner("POST", "join-tokens");
    await eventually("it is up again", () => database.state === "up", 30);
    const [newest] = await eventually("the refused request is there", async () => {
      const found = await audited("outcome=refused&action=token.create");
      return found.length > 0 ? found : null;
    });
    expect(newest?.problem).toBe("database.down");
  });
});
