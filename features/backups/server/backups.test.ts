import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Backup } from "@/features/backups/protocol";
import { consoleWithBackups } from "@/features/backups/testing/backup-scene";
import { StrictStore } from "@/features/backups/testing/strict-store";
import { restoreFrom } from "@/server/backup/testing/back-up-and-restore";
import { everywhere, testConsole } from "@/server/identity/testing/console-with-people";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

const run = promisify(execFile);
const isRoot = process.getuid?.() === 0;
const passphrase = "planted-backup-passphrase";

describe("backups of a console", { timeout: 120_000 }, () => {
  const scene = consoleWithBackups();
  const { call, asOwner, audited, person } = scene;
  const path = join(scene.folder, "backups");
  const place = { kind: "directory", path } as const;
  beforeAll(() => mkdir(path));

  it("are set up by owners alone, and started by administrators", async () => {
    const early = await asOwner("POST", "backups");
    expect([early.status, early.body.code]).toEqual([422, "backup.not-set-up"]);
    const { cookie: administrator } = await person(everywhere("administrator"), "adele");
    const body = { enabled: false, time: "03:00", keep: 2, place, secrets: {} };
    expect((await call(administrator, "PUT", "backup-plan", body)).status).toBe(403);
    const plan = (secrets: object) => scene.plan(place, {}, secrets);
    expect((await plan({})).body.detail.fields).toEqual({ "secrets.passphrase": "value.missing" });
    expect((await plan({ passphrase: "" })).status).toBe(200);
    const started = await call(administrator, "POST", "backups");
    expect(started.body).toMatchObject({ by: "adele", state: "waiting" });
    await eventually("it ends", async () => (await scene.list()).lastGood, 60);
    expect(scene.tested.parts.live.current.attention.map(({ kind }) => kind)).toEqual(["backup-unencrypted"]);
    const address = `/api/v1/backups/${started.body.id}/file`;
    expect((await scene.tested.call("GET", address, administrator)).body.code).toBe("access.refused");
  });

  it("need an owner's confirmed password for a download, which the audit records", async () => {
    const { tested, owner } = scene;
    const { id, file } = await scene.backUp();
    const address = `/api/v1/backups/${id}/file`;
    expect((await tested.call("GET", address, await tested.signIn())).body.code).toBe("confirmation.needed");
    const answer = await fetch(`${tested.url}${address}`, { headers: { cookie: owner } });
    expect(Buffer.from(await answer.arrayBuffer()).equals(await readFile(file))).toBe(true);
    expect(await audited("action=backup.download&outcome=succeeded")).toHaveLength(1);
    await rm(file);
    expect((await tested.call("GET", address, owner)).body.code).toBe("backup.gone");
  });

  it("refuse a directory that is missing, no directory, or in the console's data", async () => {
    const refused = async (directory: string) =>
      (await scene.plan({ kind: "directory", path: directory })).body.message;
    expect(await refused(join(scene.folder, "nowhere"))).toMatch(
      /nowhere does not exist. Create or mount it/,
    );
    await writeFile(join(scene.folder, "file"), "");
    expect(await refused(join(scene.folder, "file"))).toMatch(/file does not exist/);
    expect(await refused(scene.tested.dataDir)).toMatch(
      /is in the console's data directory and would be lost/,
    );
    expect((await scene.list()).plan?.place).toEqual(place);
  });

  it("are encrypted with a passphrase that nobody sees again, and restore a console whose audit verifies", async () => {
    await scene.plan(place, {}, { passphrase });
    const backup = await scene.backUp();
    expect(backup).toMatchObject({ by: "admin", state: "succeeded", problem: null });
    expect((await stat(backup.file)).mode & 0o777).toBe(0o600);
    expect(JSON.stringify(await scene.list())).not.toContain(passphrase);
    const restored = join(scene.folder, "restored");
    await expect(restoreFrom(backup.file, restored)).rejects.toThrow(/is encrypted/);
    await restoreFrom(backup.file, restored, { passphrase });
    const second = await testConsole({ UNDERSTUDY_DATA: restored });
    const owner = await second.signIn();
    const { body: audit } = await second.call("GET", "/api/v1/audit/verification", owner);
    expect(audit).toMatchObject({ breach: null });
    expect(audit.entries).toBeGreaterThan(3);
    // The backup contains itself as a running one.
    const known = () => second.call("GET", "/api/v1/backups", owner);
    await eventually("it knows its backup", async () => (await known()).body.lastGood?.id === backup.id);
  });

  it("do not lose their encryption by a change of the settings when the stored passphrase cannot be read", async () => {
    await scene.plan(place, {}, { passphrase });
    await scene.prisma.backupPlan.updateMany({ data: { secrets: new Uint8Array(40) } });
    const kept = await scene.plan(place, { keep: 3 });
    expect(kept.body.detail.fields).toEqual({ "secrets.passphrase": "value.missing" });
    expect((await scene.list()).plan).toMatchObject({ keep: 2, unreadable: true });
    expect((await scene.plan(place, {}, { passphrase })).body.secrets).toEqual(["passphrase"]);
  });

  it("are made by the schedule, which deletes only its own old files", async () => {
    const byHand = (await scene.backUp()).file;
    const foreign = join(path, "understudy-20200101T030000000Z.backup");
    await writeFile(foreign, "somebody else's");
    await scene.plan(place, { enabled: true });
    const made: string[] = [];
    for (let day = 0; day < 4; day++) {
      await scene.nextDay();
      const backup = await eventually(
        "the scheduled backup",
        async () =>
          (await scene.list()).backups.find(
            ({ by, state, file }) => by === null && state === "succeeded" && !made.includes(file),
          ),
        60,
      );
      made.push(backup.file);
    }
    const isDeleted = async () =>
      (await scene.list()).backups.filter(({ deletedAt }) => deletedAt !== null).length === 2;
    await eventually("old ones are deleted", isDeleted);
    const files = await readdir(path);
    expect(files).toEqual(
      expect.arrayContaining([foreign, byHand, ...made.slice(2)].map((each) => basename(each))),
    );
    for (const old of made.slice(0, 2)) expect(files).not.toContain(basename(old));
  });

  it("do not count, and replace no older one, if the store returns something else", async () => {
    const store = await StrictStore.start();
    onTestFinished(() => store.close());
    await scene.plan(store.place, { enabled: true, keep: 1 }, { secretKey: "secret", passphrase });
    const scheduled = async () => {
      const known = (await scene.list()).backups.map(({ id }) => id);
      await scene.nextDay();
      const isNew = ({ id, endedAt }: Backup) => !known.includes(id) && endedAt !== null;
      return eventually("the scheduled backup", async () => (await scene.list()).backups.find(isNew), 60);
    };
    const good = await scheduled();
    store.fault = "damages";
    expect(await scheduled()).toMatchObject({ state: "failed", problem: { code: "backup.store-differs" } });
    expect((await scene.list()).lastGood?.id).toBe(good.id);
    expect([...store.objects.keys()]).toEqual([basename(good.file)]);
    store.fault = "denies-reading";
    await scheduled();
    const unread = await scheduled();
    await eventually("only the newest unread copy is left", () => store.objects.size === 2);
    expect([...store.objects.keys()]).toEqual([good, unread].map(({ file }) => basename(file)));
    await scene.plan(place);
  });

  it("that were running when the console was killed are complete or failed, and leave no half file", async () => {
    const [complete, half] = ["understudy-complete.backup", "understudy-half.backup"];
    await writeFile(join(path, complete), "complete");
    await writeFile(join(path, `${half}.4194305.partial`), "ha");
    const [first, second] = [randomUUID(), randomUUID()];
    const restored = join(scene.folder, "killed");
    await scene.plan(place, { enabled: false }, { passphrase: "" });
    const { id: own, file } = await scene.backUp();
    await restoreFrom(file, restored);
    await rm(file);
    const data = { by: null, requestedAt: new Date(), state: "running", place };
    const tested = await ConsoleUnderTest.start({ UNDERSTUDY_DATA: restored });
    const interrupted = [
      { ...data, id: first, name: complete },
      { ...data, id: second, name: half },
    ];
    await tested.parts.database.prisma.backup.createMany({ data: interrupted }).finally(() => tested.stop());
    const again = await testConsole({ UNDERSTUDY_DATA: restored });
    const owner = await again.signIn();
    const stateOf = async (id: string) => {
      const { body } = await again.call("GET", "/api/v1/backups", owner);
      return body.backups.find((each: { id: string }) => each.id === id);
    };
    await eventually("both have ended", async () => (await stateOf(second)).endedAt);
    // A console that was restored on a new machine lacks the file of its own backup.
    expect(await stateOf(own)).toBeUndefined();
    expect(await stateOf(first)).toMatchObject({ state: "succeeded", bytes: 8 });
    expect(await stateOf(second)).toMatchObject({
      state: "failed",
      problem: { code: "backup.interrupted" },
    });
    expect((await readdir(path)).filter((name) => name.includes("half"))).toEqual([]);
  });

  it.runIf(isRoot)(
    "that find no room leave nothing, and are in the attention list until one succeeds",
    async () => {
      const small = join(scene.folder, "small");
      await mkdir(small);
      await run("mount", ["-t", "tmpfs", "-o", "size=64k", "tmpfs", small]);
      try {
        await scene.plan({ kind: "directory", path: small }, { enabled: true }, { passphrase });
        await writeFile(join(small, "other"), Buffer.alloc(60_000));
        const failed = await scene.backUp();
        expect(failed).toMatchObject({ state: "failed", problem: { code: "backup.no-room" } });
        expect(await readdir(small)).toEqual(["other"]);
        const { live } = scene.tested.parts;
        const item = await eventually("it needs attention", () =>
          live.current.attention.find(({ kind }) => kind === "backup-overdue"),
        );
        expect(item.phrase.fallback).toBe("The console's last backup failed.");
        expect(item.causes[0]?.fallback).toMatch(/There is no space left in .*small/);
        await scene.plan(place, { enabled: true });
        expect((await scene.backUp()).state).toBe("succeeded");
        await eventually("nothing needs attention", () => live.current.attention.length === 0);
      } finally {
        await run("umount", [small]);
        await rm(small, { recursive: true });
      }
    },
  );
});
