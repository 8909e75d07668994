import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ChannelTarget, NotificationRule } from "@/features/notifications/protocol";
import { MailReceiver } from "@/features/notifications/testing/mail-receiver";
import type { ConsoleClient } from "@/lab/stand/console-client";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { until } from "@/lab/stand/until";
import { groups, type Scene, webAddress } from "@/released/applications";
import { REPLACED } from "@/released/snapshot";
import { PASSWORD } from "@/server/testing/console-under-test";

// What an administrator sets up in the console itself. Secrets that the console stores are the snapshot's replacements.

/** No schedule becomes due while a test uses the snapshot. */
const FAR_AHEAD = Date.UTC(2099, 0, 1);
const HOUR_MS = 3600_000;

/** Returns the secrets that the console generated. */
export async function addPeopleAndTokens(client: ConsoleClient): Promise<string[]> {
  const rights = { console: "operator", clusters: {} } as const;
  const { path } = await client.call("createInvitation", { body: { name: "olivia", rights } });
  const invitation = path.split("#")[1] ?? "";
  await client.call("acceptInvitation", { body: { secret: invitation, password: PASSWORD } });
  const token = await client.call("createApiToken", {
    body: { name: "monitoring", rights, dangerous: false, validDays: 365 },
  });
  return [invitation, token.secret];
}

/** A webhook and a mail channel, each with a receiver on loopback. Returns a function that closes the receivers. */
export async function addChannels(client: ConsoleClient): Promise<() => Promise<unknown>> {
  const [http, mail] = [await HttpReceiver.start(), await MailReceiver.start()];
  const rule: NotificationRule = {
    clusters: null,
    level: "at-risk",
    kinds: ["service-down", "failover", "restart", "at-risk", "recovered", "drill-failed"],
    quietHours: null,
    timeZone: "Asia/Shanghai",
    language: "en",
  };
  const from = "console@example.com";
  const targets: ChannelTarget[] = [
    { kind: "webhook", settings: {}, secrets: { url: http.url, signingSecret: REPLACED.repeat(2) } },
    {
      kind: "email",
      settings: { host: "127.0.0.1", port: mail.port, security: "none", from, to: ["admin@example.com"] },
      secrets: {},
    },
  ];
  for (const target of targets)
    await client.call("createNotificationChannel", {
      body: { name: target.kind, enabled: true, target, rule },
    });
  return () => Promise.all([http.close(), mail.close()]);
}

/** Plans daily backups and makes one now. Its directory is removed again: that backup has real keys. */
export async function addBackups(client: ConsoleClient): Promise<void> {
  const path = await mkdtemp(join(tmpdir(), "understudy-backups-"));
  const place = { kind: "directory", path } as const;
  await client.call("changeBackupPlan", {
    body: { enabled: true, time: "03:00", keep: 7, place, secrets: { passphrase: PASSWORD } },
  });
  await client.call("startBackup");
  await until("a good backup", 120, async () => (await client.call("getBackups")).lastGood);
  await rm(path, { recursive: true });
}

export const moveDrill = ({ lab }: Scene, node: string) => ({
  failure: { kind: "move", group: groups.folder, node } as const,
  probes: [{ group: groups.folder, address: webAddress(lab), port: 80 }],
  promisedMs: 30_000,
});

/** One schedule of each kind. `node` does not own the group Web. */
export async function addSchedules(scene: Scene, node: string): Promise<void> {
  const { client, clusterId } = scene;
  const params = { id: clusterId };
  const hours = (count: number) => FAR_AHEAD + count * HOUR_MS;
  await client.call("scheduleMove", { params, body: { group: groups.folder, node, at: hours(0) } });
  await client.call("scheduleDrill", {
    params,
    body: { plan: moveDrill(scene, node), at: hours(1), every: "month" },
  });
  await client.call("setUpdateWindow", {
    params,
    body: { updates: "security", from: hours(2), to: hours(4) },
  });
  await client.call("addMaintenanceWindow", {
    params,
    body: { from: hours(5), minutes: 60, reason: "New switches" },
  });
}
