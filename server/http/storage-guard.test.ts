import { describe, expect, it, onTestFinished, vi } from "vitest";
import { storageGuard } from "@/server/http/storage-guard";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";

describe("a console that cannot store", { timeout: 60_000 }, () => {
  const scene = consoleWithOwner();
  const { asOwner, read } = scene;
  const change = () => asOwner("POST", "join-tokens", {});

  it("refuses changes after an audit entry has failed, and loses no entry", async () => {
    const { prisma } = scene;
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
    expect((await read("audit/verification")).breach).toBeNull();
  });

  it("gives up an entry whose values the database refuses, so that it blocks no change", async () => {
    const entry = { address: "", action: "console.read", clusterId: null, operationId: null, problem: null };
    const texts = { user: "a\0b", subject: "", values: "{}", reason: "" };
    await scene.tested.parts.featureParts.audit.record({ ...entry, ...texts, outcome: "refused" });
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
