import { randomBytes } from "node:crypto";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openPlace } from "@/features/backups/server/places/open-place";
import { consoleWithBackups } from "@/features/backups/testing/backup-scene";
import { findSeaweed, ObjectStore } from "@/features/backups/testing/object-store";
import { restoreFrom } from "@/server/backup/testing/back-up-and-restore";

const program = await findSeaweed();
const passphrase = "planted-store-passphrase";

describe.skipIf(program === null)("backups in an S3-compatible store", { timeout: 120_000 }, () => {
  const scene = consoleWithBackups();
  let store: ObjectStore;
  beforeAll(async () => {
    store = await ObjectStore.start(program ?? "");
  }, 120_000);
  afterAll(() => store?.stop());
  const place = (change = {}) => ({
    kind: "s3" as const,
    endpoint: store.endpoint,
    region: "us-east-1",
    bucket: store.bucket,
    folder: "console/one",
    accessKey: ObjectStore.accessKey,
    ...change,
  });
  const { secretKey } = ObjectStore;

  it("need the store's key, and a passphrase", async () => {
    const without = await scene.plan(place());
    expect([without.status, without.body.detail.fields]).toEqual([
      400,
      { "secrets.secretKey": "value.missing" },
    ]);
    const inClear = await scene.plan(place(), {}, { secretKey, passphrase: "" });
    expect(inClear.body.detail.fields).toEqual({ "secrets.passphrase": "backup.store-in-clear" });
    const wrong = await scene.plan(place(), {}, { secretKey: "wrong", passphrase });
    expect(wrong.body.message).toMatch(/refuses the access key: 403 SignatureDoesNotMatch/);
  });

  it("are stored complete, and restore the console after a download", async () => {
    const { status, body } = await scene.plan(place(), {}, { secretKey, passphrase });
    expect([status, body.secrets.sort()]).toEqual([200, ["passphrase", "secretKey"]]);
    expect(JSON.stringify(body)).not.toContain(secretKey);
    const backup = await scene.backUp();
    expect(backup).toMatchObject({
      state: "succeeded",
      file: expect.stringMatching(/^s3:\/\/backups\/console\/one\//),
    });
    const [name = ""] = await store.names();
    expect(backup.file).toBe(`s3://backups/${name}`);
    const file = join(scene.folder, "downloaded");
    const answer = await fetch(`${scene.tested.url}/api/v1/backups/${backup.id}/file`, {
      headers: { cookie: scene.owner },
    });
    await writeFile(file, await answer.bytes());
    const restored = join(scene.folder, "restored");
    await restoreFrom(file, restored, { passphrase });
    expect(await readdir(restored)).toContain("session-key");
    expect(await readdir(join(scene.tested.dataDir, "backups-to-send"))).toEqual([]);
  });

  it("are accepted in parts with signed checksums", async () => {
    const content = randomBytes(9 * 1024 * 1024);
    const target = openPlace(place(), { secretKey }, { dataDir: scene.folder, backupHosts: [], proxy: null });
    const write = (file: string) => writeFile(file, content).then(() => content.length);
    await target.store("large", write, new AbortController().signal);
    expect((await store.read("console/one/large")).equals(content)).toBe(true);
  });

  it("keep the key while the store stays the same, and need it again for another one", async () => {
    expect((await scene.plan(place({ folder: "" }))).status).toBe(200);
    const other = await scene.plan(place({ endpoint: "http://127.0.0.1:1/other" }));
    expect(other.body.detail.fields).toEqual({ "secrets.secretKey": "value.missing" });
  });

  it("fail with the reason if the store does not answer", async () => {
    await store.stop();
    const backup = await scene.backUp();
    expect(backup).toMatchObject({ state: "failed", problem: { code: "backup.store-silent" } });
    expect(await readdir(join(scene.tested.dataDir, "backups-to-send"))).toEqual([]);
  });
});
