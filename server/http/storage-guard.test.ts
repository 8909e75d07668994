import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { storageGuard } from "@/server/http/storage-guard";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

describe("a console that cannot store", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let owner: string;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    owner = await tested.signIn();
  }, 60_000);
  afterAll(() => tested?.stop());
  const change = () => tested.call("POST", "/api/v1/join-tokens", owner, {});

  it("refuses changes after an audit entry has failed, and loses no entry", async () => {
    const { prisma } = tested.parts.database;
    await prisma.$executeRaw`CREATE FUNCTION no_room() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE disk_full; END $$`;
    await prisma.$executeRaw`CREATE TRIGGER no_room BEFORE INSERT ON "AuditEntry" EXECUTE FUNCTION no_room()`;
    expect((await change()).status).toBe(200);
    for (let count = 0; count < 5; count++) expect((await change()).body.code).toBe("audit.not-stored");
    await prisma.$executeRaw`DROP TRIGGER no_room ON "AuditEntry"`;
    expect((await change()).status).toBe(200);
    const entries = (outcome: string) =>
      prisma.auditEntry.count({ where: { action: "token.create", outcome } });
    expect([await prisma.joinToken.count(), await entries("succeeded"), await entries("refused")]).toEqual([
      2, 2, 5,
    ]);
    expect((await tested.call("GET", "/api/v1/audit/verification", owner)).body.breach).toBeNull();
  });

  it("gives up an entry whose values the database refuses, so that it blocks no change", async () => {
    const entry = { address: "", action: "console.read", clusterId: null, operationId: null, problem: null };
    const texts = { user: "a\0b", subject: "", values: "{}", reason: "" };
    await tested.parts.featureParts.audit.record({ ...entry, ...texts, outcome: "refused" });
    expect((await change()).status).toBe(200);
  });
});

it.each([
  ["full", "The disk with the console's data is full"],
  ["ok", "could not extend file"],
])("an unforeseen error of a change, while the disk is %s, says: %s", async (disk, text) => {
  const guard = storageGuard({ live: { current: { disk } } } as never);
  await expect(guard.writing(Promise.reject(new Error("could not extend file")))).rejects.toThrow(text);
});

it("a read that is under way ends when the database freezes", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const database = { state: "up" };
  const ended = vi.fn();
  storageGuard({ database } as never)
    .reading(new Promise(() => {}))
    .catch(ended);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(ended).not.toHaveBeenCalled();
  database.state = "down";
  await vi.advanceTimersByTimeAsync(5000);
  expect(ended.mock.calls[0]?.[0].problem.code).toBe("database.down");
});
