import { randomUUID } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { consoleWithBackups } from "@/features/backups/testing/backup-scene";
import { webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { phrase } from "@/protocol/phrase";
import { eventually } from "@/server/testing/console-under-test";

const scene = consoleWithBackups();

it("a backup that failed minutes ago is a message to the channels for all clusters, and the next good one another", async () => {
  const receiver = await HttpReceiver.start();
  onTestFinished(() => receiver.close());
  const channel = webhookChannel(receiver.url, { kinds: ["at-risk", "recovered"] });
  expect((await scene.asOwner("POST", "notification-channels", channel)).status).toBe(200);
  const path = scene.folder;
  const failedAt = new Date(Date.now() - 600_000);
  const place = { kind: "directory", path } as const;
  await scene.prisma.backup.create({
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
  await eventually("the message", () => receiver.received.length === 1, 90);
  await scene.backUp();
  await eventually("the recovery", () => receiver.received.length === 2, 90);
  expect(receiver.received.map(({ body }) => JSON.parse(body).title)).toEqual([
    "[Understudy] The console's last backup failed.",
    "[Understudy] Solved: The console's last backup failed.",
  ]);
}, 240_000);
