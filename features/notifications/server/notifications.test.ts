import { randomUUID } from "node:crypto";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { ChannelStore } from "@/features/notifications/server/channel-store";
import { Outbox } from "@/features/notifications/server/outbox";
import { sendMessage } from "@/features/notifications/server/send-message";
import { MailReceiver, mailTarget } from "@/features/notifications/testing/mail-receiver";
import { ruleWith, webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { openSecretsKey } from "@/server/identity/secrets-key";
import { consoleWithOwner, everywhere } from "@/server/identity/testing/console-with-people";
import { createLog } from "@/server/log";
import { eventually } from "@/server/testing/console-under-test";

const CHANNELS = "notification-channels";
const rule = ruleWith({
  level: "notice",
  kinds: ["failover", "recovered"],
  timeZone: "Asia/Shanghai",
  language: "zh",
});
const signingSecret = "planted-signing-secret";
const webhook = (url: string) => webhookChannel(url, rule, signingSecret);
const channelTo = (target: object, name = "Other") => ({ name, enabled: true, rule, target });

describe("notifications of a whole console", { timeout: 120_000 }, () => {
  const scene = consoleWithOwner();
  const { call, asOwner, read, person } = scene;
  let service: HttpReceiver;
  beforeEach(async () => {
    service = await HttpReceiver.start();
  });
  afterEach(async () => {
    await scene.prisma.notificationChannel.deleteMany();
    await service.close();
  });

  const create = async (body: object) => {
    const made = await asOwner("POST", CHANNELS, body);
    expect(made.body).toMatchObject({ name: expect.any(String) });
    return made.body as { id: string };
  };
  const change = (id: string, body: object) => asOwner("PUT", `${CHANNELS}/${id}`, body);
  const sendTest = async (id: string) => (await asOwner("POST", `${CHANNELS}/${id}/tests`)).body;
  const deliveryOf = (channelId: string) =>
    scene.prisma.notificationDelivery.findFirst({ where: { channelId } });
  const becomes = (channelId: string, state: string, seconds?: number) =>
    eventually(
      `the message is ${state}`,
      async () => (await deliveryOf(channelId))?.state === state,
      seconds,
    );

  /** Queues a message for each title. */
  async function queue(channelId: string, titles: string[], changes: object = {}, at = new Date()) {
    const row = { channelId, part: "begin", kind: "failover", level: "at-risk", text: "Time: now" };
    const waiting = { ...row, at, dueAt: at, nextAttemptAt: at, state: "waiting", ...changes };
    const data = titles.map((title) => ({ id: randomUUID(), alertId: randomUUID(), title, ...waiting }));
    await scene.prisma.notificationDelivery.createMany({ data });
  }

  async function channelStore() {
    const { dataDir, parts } = scene.tested;
    const key = await openSecretsKey({ dataDir, secretsKeyFile: `${dataDir}/secrets-key` });
    return new ChannelStore(parts.database, key);
  }

  /** A channel with an outbox whose clock is ahead, so that the console's own sends none of its messages. */
  async function backlog(target: object = webhook(service.url).target) {
    const { id: channelId } = await create(channelTo(target));
    let now = Date.now() + 3600_000;
    async function open() {
      const opened = new Outbox({
        database: scene.tested.parts.database,
        channels: await channelStore(),
        log: createLog("silent"),
        now: () => now,
        clusterName: () => "shop",
        send: (channel, message) => sendMessage(channel, message, { hosts: ["127.0.0.1"], proxy: null }),
      });
      await opened.close(); // only the test makes it look
      return opened;
    }
    let outbox = await open();
    service.answer = { status: 200, body: '{"errcode":0}' };
    return {
      channelId,
      put: (titles: string[], changes: object = {}) => queue(channelId, titles, changes, new Date(now)),
      async restart() {
        outbox = await open();
      },
      /** The bodies that the service gets in a look so many seconds later. */
      async lookAfter(seconds: number) {
        now += seconds * 1000;
        await outbox.look();
        return service.received.splice(0).map(({ body }) => JSON.parse(body));
      },
    };
  }
  const titlesOf = (bodies: { title: string }[]) => bodies.map(({ title }) => title);

  it("sends a test e-mail through a real mail server: encrypted, signed in, in Chinese", async () => {
    const { authority } = scene.tested.parts;
    const login = { user: "console", password: "planted-mail-password" };
    const tls = { key: authority.server.keyPem, cert: authority.server.certificatePem };
    const server = await MailReceiver.start(tls, login);
    onTestFinished(() => server.close());
    const to = ["ops@example.com", "night@example.com"];
    const secured = { security: "starttls", user: login.user, to, authority: authority.certificatePem };
    const mailWith = (secrets: object, changes = {}) =>
      channelTo({ ...mailTarget(server.port, { ...secured, ...changes }), secrets });
    const { password } = login;
    const { id } = await create(mailWith({ password }));
    expect(await sendTest(id)).toMatchObject({ sent: true, said: expect.stringMatching(/^250/) });
    const [mail, ...others] = server.received;
    expect(others).toEqual([]);
    expect(mail).toMatchObject({ secure: true, user: "console", from: "cluster@example.com", to });
    expect(mail?.source).toContain(`Subject: =?UTF-8?`);

    await change(id, mailWith({ password: "wrong" }));
    expect(await sendTest(id)).toMatchObject({ sent: false, said: expect.stringContaining("535") });

    const kept = await change(id, mailWith({}, { authority: "" }));
    expect(kept.body.detail?.fields).toEqual({ "target.secrets.password": "secret.other-server" });
    await change(id, mailWith({ password }, { authority: "" }));
    expect((await sendTest(id)).sent).toBe(false);
  });

  it("encrypts secrets, never returns them, and requires them again for another server", async () => {
    const { id } = await create(webhook(`${service.url}/planted-key`));
    const listed = await read(CHANNELS);
    const { prisma } = scene;
    const rows = [await prisma.notificationChannel.findMany(), await prisma.auditEntry.findMany()];
    const everything = JSON.stringify([
      listed,
      rows,
      rows[0]?.map((row) => ("secrets" in row ? Buffer.from(row.secrets).toString("latin1") : "")),
    ]);
    expect(everything).not.toContain("planted-");
    expect(listed[0]).toMatchObject({
      host: "127.0.0.1",
      secrets: ["url", "signingSecret"],
      createdBy: "admin",
    });

    // What is not given stays.
    const kept = { ...webhook(""), name: "Renamed", target: { kind: "webhook", settings: {}, secrets: {} } };
    expect((await change(id, kept)).body).toMatchObject({ name: "Renamed" });
    expect((await sendTest(id)).sent).toBe(true);
    expect(service.received.pop()?.path).toBe("/planted-key");

    const ntfy = (server: string, secrets: object) =>
      channelTo({ kind: "ntfy", settings: { server }, secrets });
    const phone = await create(ntfy(service.url, { topic: "ops" }));
    const { status, body } = await change(phone.id, ntfy("http://127.0.0.1:9", {}));
    expect([status, body.detail.fields]).toEqual([400, { "target.secrets.topic": "secret.other-server" }]);
  });

  it.each(["saved", "tested"])("shows a failing channel, and sends at once when it is %s", async (cure) => {
    service.answer = { status: 429, headers: { "retry-after": "1800" }, body: "" };
    const { id } = await create(webhook(service.url));
    const { live } = scene.tested.parts;
    await queue(id, ["alpha failed"], { level: "down" });
    const { error } = await eventually("the card", async () => (await read(CHANNELS))[0].failing);
    expect(error).toContain("429");
    await scene.prisma.notificationChannel.update({
      where: { id },
      data: { failingSince: new Date(Date.now() - 60_000) },
    });
    const hasRow = () => live.current.attention.some(({ kind }) => kind === "channel-failing");
    await eventually("the row", hasRow, 20);

    service.answer = { status: 200, body: "ok" };
    if (cure === "saved") await change(id, webhook(service.url));
    else await sendTest(id);
    await becomes(id, "sent", 20);
    await eventually("the row's end", () => !hasRow(), 20);
  });

  it("refuses what cannot work, at its field", async () => {
    const refusedAt = async (body: object) =>
      Object.keys((await asOwner("POST", CHANNELS, body)).body.detail?.fields ?? {});
    const good = webhook(service.url);
    const { target } = good;
    expect(await refusedAt({ ...good, name: " " })).toEqual(["name"]);
    expect(await refusedAt({ ...good, target: { ...target, secrets: { signingSecret } } })).toEqual([
      "target.secrets.url",
    ]);
    expect(await refusedAt({ ...good, target: { ...target, secrets: { url: "x", signingSecret } } })).toEqual(
      ["target.secrets.url"],
    );
    expect(await refusedAt({ ...good, rule: { ...rule, timeZone: "Mars/Base" } })).toEqual(["rule.timeZone"]);
    expect(await refusedAt({ ...good, rule: { ...rule, kinds: [] } })).toEqual(["rule.kinds"]);
    const quietHours = { from: "25:00", to: "07:00", downPasses: true };
    expect(await refusedAt({ ...good, rule: { ...rule, quietHours } })).toEqual(["rule.quietHours.from"]);
    expect(await read(CHANNELS)).toEqual([]);
  });

  it("is for administrators of the whole console", async () => {
    const { cookie } = await person(everywhere("operator"));
    expect((await call(cookie, "GET", CHANNELS)).status).toBe(403);
    expect((await call(cookie, "POST", CHANNELS, webhook(service.url))).status).toBe(403);
    expect((await call(cookie, "GET", "notification-deliveries")).status).toBe(403);
  });

  it("tries again with growing delays, also after a restart, and sends once", async () => {
    const { channelId, put, restart, lookAfter } = await backlog();
    service.answer = { status: 503, body: "" };
    await put(["alpha failed"]);
    expect(titlesOf(await lookAfter(0))).toEqual(["alpha failed"]);
    expect(await deliveryOf(channelId)).toMatchObject({ state: "waiting", attempts: 1, error: "HTTP 503" });
    expect(await lookAfter(0)).toEqual([]);

    await restart();
    expect(titlesOf(await lookAfter(10))).toEqual(["alpha failed"]);
    expect(await lookAfter(10), "the second delay is longer").toEqual([]);
    service.answer = { status: 200, body: "" };
    const together = await Promise.all([lookAfter(20), lookAfter(0)]);
    expect(titlesOf([...together.flat(), ...(await lookAfter(0))])).toEqual(["alpha failed"]);
    expect(await deliveryOf(channelId)).toMatchObject({ state: "sent", attempts: 3, error: null });
  });

  it("gives a message up after a day", async () => {
    const { channelId, put, lookAfter } = await backlog();
    service.answer = { status: 500, body: "" };
    await put(["bravo failed"]);
    await lookAfter(0);
    for (let hour = 1; hour < 30; hour++) await lookAfter(3600);
    const givenUp = { title: "bravo failed", state: "given-up", error: "HTTP 500" };
    expect(await deliveryOf(channelId)).toMatchObject({ ...givenUp, nextAttemptAt: null });
    expect(await read("notification-deliveries")).toMatchObject([givenUp]);
  });

  it("goes on with the other channels when one cannot be read, says which, and takes its settings again", async () => {
    const { prisma } = scene;
    const damaged = await create({ ...webhook(service.url), name: "Damaged" });
    const whole = await create({ ...webhook(service.url), name: "Whole" });
    await prisma.notificationChannel.update({
      where: { id: damaged.id },
      data: { secrets: new Uint8Array(40) },
    });
    const emptied = await create({ ...channelTo(mailTarget(25), "Emptied"), enabled: false });
    await prisma.notificationChannel.update({ where: { id: emptied.id }, data: { settings: {} } });
    const listed = await read(CHANNELS);
    expect(listed.map(({ name, unreadable }: Record<string, unknown>) => [name, unreadable])).toEqual([
      ["Damaged", true],
      ["Emptied", true],
      ["Whole", undefined],
    ]);
    const channels = await channelStore();
    expect((await channels.enabled()).map(({ id }) => id).sort()).toEqual([damaged.id, whole.id].sort());

    for (const { id } of [damaged, whole]) await queue(id, ["alpha failed"]);
    await becomes(whole.id, "sent");
    const failed = await eventually("the attempt is recorded", async () => {
      const row = await deliveryOf(damaged.id);
      return row?.error ? row : null;
    });
    expect(failed).toMatchObject({ state: "waiting", error: expect.stringContaining("Damaged") });

    const enter = (secrets: object) =>
      change(damaged.id, channelTo({ kind: "webhook", settings: {}, secrets }, "Damaged"));
    expect((await enter({ signingSecret })).body.detail.fields).toHaveProperty(["target.secrets.url"]);
    expect((await enter({ url: service.url, signingSecret })).body).not.toHaveProperty("unreadable");
    await becomes(damaged.id, "sent");
    expect((await sendTest(damaged.id)).sent).toBe(true);
  });

  it("does not send what was waiting when its channel was switched off", async () => {
    const { id: channelId } = await create({ ...webhook(service.url), name: "Off", enabled: false });
    await queue(channelId, ["alpha failed"]);
    await becomes(channelId, "given-up");
    expect(service.received).toEqual([]);
  });

  const numbered = (count: number, title: string) =>
    Array.from({ length: count }, (_, at) => `${title} ${at}.`);
  const bot = () => ({ kind: "wecom", settings: {}, secrets: { url: service.url } });

  it("paces a bot, and merges its backlog without losing a message, what is down first", async () => {
    const { put, lookAfter } = await backlog(bot());
    const risks = numbered(30, "<节点> ".repeat(10));
    const alertId = randomUUID();
    await put(risks);
    await put(["Web is down"], { level: "down", alertId });
    await put(["Web works again"], { level: "down", alertId, part: "end" });
    const bodies = await lookAfter(0);
    expect(bodies).toHaveLength(1);
    expect(bodies[0].text.content).toMatch(/^Understudy: Web is down（另有 \d+ 条消息）\n/);
    expect(await lookAfter(3)).toEqual([]);
    for (let look = 0; look < 4; look++) bodies.push(...(await lookAfter(4)));
    const all = bodies.map(({ text }) => text.content).join("\n");
    expect(all.match(/Web is down|Web works again|\d+\./g)).toEqual([
      "Web is down",
      "Web works again",
      ...risks.map((_, at) => `${at}.`),
    ]);
    expect(await scene.prisma.notificationDelivery.count({ where: { state: "sent" } })).toBe(32);
  });

  it("sends the rest of a backlog when a bot refuses one of its messages", async () => {
    const { put, lookAfter } = await backlog(bot());
    const accepted: string[] = [];
    service.answerTo = ({ body }) => {
      if (body.includes("forbidden")) return { status: 200, body: '{"errcode":1}' };
      accepted.push(...(body.match(/fine \d/g) ?? []));
      return service.answer;
    };
    await put(["forbidden", ...numbered(4, "fine")], { level: "down" });
    for (let look = 0; look < 16; look++) await lookAfter(10);
    expect(accepted).toEqual(["fine 0", "fine 1", "fine 2", "fine 3"]);
  });

  it("holds back new messages too during Retry-After, and never merges for a webhook", async () => {
    const { put, lookAfter } = await backlog();
    service.answer = { status: 429, headers: { "retry-after": "120" }, body: "" };
    await put(["first"]);
    expect(await lookAfter(0)).toHaveLength(1);
    service.answer = { status: 200, body: "" };
    await put(numbered(5, "later"));
    await put(["down"], { level: "down" });
    expect(await lookAfter(119)).toEqual([]);
    expect(titlesOf(await lookAfter(1))).toEqual(["down", "first", ...numbered(5, "later")]);
  });

  it("sends no recovery before its failure, nor after the next failure of its cluster", async () => {
    const { put, lookAfter } = await backlog();
    const alert = { level: "down", alertId: randomUUID(), clusterId: randomUUID() };
    service.answer = { status: 500, body: "" };
    await put(["down"], alert);
    await lookAfter(0);
    service.answer = { status: 200, body: "" };
    await put(["solved"], { ...alert, part: "end" });
    expect(await lookAfter(1)).toEqual([]);
    await put(["down again"], { ...alert, alertId: randomUUID() });
    expect(titlesOf(await lookAfter(1))).toEqual(["down", "solved", "down again"]);
  });

  it("shows the recipients that the mail server refused", async () => {
    const server = await MailReceiver.start({
      disabledCommands: ["STARTTLS", "AUTH"],
      onRcptTo: ({ address }, _, done) => done(address.startsWith("gone") ? new Error("No such user") : null),
    });
    onTestFinished(() => server.close());
    const to = ["ops@example.com", "gone@example.com"];
    const { channelId, put, lookAfter } = await backlog(mailTarget(server.port, { to }));
    const refusedRecipients = ["gone@example.com (550 No such user)"];
    expect(await sendTest(channelId)).toMatchObject({ sent: true, refusedRecipients });
    await put(["alpha failed"]);
    await lookAfter(0);
    const body = await read("notification-deliveries");
    expect(body).toMatchObject([{ state: "sent", refusedRecipients }]);
  });
});
