import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { BackupScene } from "@/features/backups/testing/backup-scene";
import { phrase } from "@/protocol/phrase";
import { eventually } from "@/server/testing/console-under-test";

let scene: BackupScene;
beforeAll(async () => {
  scene = await BackupScene.start();
}, 120_000);
afterAll(() => scene?.close());

it("a backup that failed minutes ago is a message to the channels for all clusters, and the next good one another", async () => {
  const titles: string[] = [];
  const receiver = createServer(async (request, answer) => {
    titles.push(JSON.parse(await text(request)).title);
    answer.end();
  });
  await new Promise<void>((done) => receiver.listen(0, "127.0.0.1", done));
  try {
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
    const { tested, owner, folder: path } = scene;
    const rule = {
      clusters: null,
      level: "at-risk",
      kinds: ["at-risk", "recovered"],
      quietHours: null,
      timeZone: "UTC",
      language: "en",
    };
    const target = { kind: "webhook", settings: {}, secrets: { url, signingSecret: "x".repeat(20) } };
    const channel = { name: "Pager", enabled: true, rule, target };
    expect((await tested.call("POST", "/api/v1/notification-channels", owner, channel)).status).toBe(200);
    const failedAt = new Date(Date.now() - 600_000);
    const place = { kind: "directory", path } as const;
    await tested.parts.database.prisma.backup.create({
      data: {
        id: randomUUID(),
        by: null,
        requestedAt: failedAt,
        endedAt: failedAt,
        state: "failed",
        place,
        name: "understudy-failed.backup",
        problem: phrase("backup.no-room", { directory: path }),
      },
    });
    await scene.plan(place, { enabled: true }, { passphrase: "a-passphrase" });
    await eventually("the message", () => titles.length === 1, 90);
    await scene.backUp();
    await eventually("the recovery", () => titles.length === 2, 90);
    expect(titles).toEqual([
      "[Understudy] The console's last backup failed.",
      "[Understudy] Solved: The console's last backup failed.",
    ]);
  } finally {
    await new Promise((done) => receiver.close(done));
  }
}, 240_000);
