import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { ChannelStore } from "@/features/notifications/server/channel-store";
import { Outbox } from "@/features/notifications/server/outbox";
import { sendMessage } from "@/features/notifications/server/send-message";
import { MailReceiver } from "@/features/notifications/testing/mail-receiver";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { createLog } from "@/server/log";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

const CHANNELS = "/api/v1/notification-channels";
const rule = {
  clusters: null,
  level: "notice",
  kinds: ["failover", "recovered"],
  quietHours: null,
  timeZone: "Asia/Shanghai",
  language: "zh",
};
const signingSecret = "planted-signing-secret";
const webhook = (url: string) => ({
  name: "Pager",
  enabled: true,
  rule,
  target: { kind: "webhook", settings: {}, secrets: { url, signingSecret } },
});

describe("notifications of a whole console", { timeout: 120_000 }, () => {
  let tested: ConsoleUnderTest;
  let owner: string;
  let service: HttpReceiver;
  beforeAll(async () => {
    service = await HttpReceiver.start();
    tested = await ConsoleUnderTest.start();
    owner = await tested.signIn();
  }, 120_000);
  afterAll(async () => {
    await tested?.stop();
    await service?.close();
  });

  const create = async (body: object) => {
    const made = await tested.call("POST", CHANNELS, owner, body);
    expect(made.body).toMatchObject({ name: expect.any(String) });
    return made.body as { id: string };
  };

  it("sends a test e-mail through a real mail server: encrypted, signed in, in Chinese", async () => {
    const { authority } = tested.parts;
    const login = { user: "console", password: "planted-mail-password" };
    const tls = { key: authority.server.keyPem, cert: authority.server.certificatePem };
    const server = await MailReceiver.start(tls, login);
    const settings = {
      host: "127.0.0.1",
      port: server.port,
      security: "starttls",
      user: login.user,
      from: "cluster@example.com",
      to: ["ops@example.com", "night@example.com"],
      authority: authority.certificatePem,
    };
    const target = { kind: "email", settings, secrets: { password: login.password } };
    const { id } = await create({ name: "Mail", enabled: true, rule, target });
    const { body } = await tested.call("POST", `${CHANNELS}/${id}/tests`, owner);
    expect(body).toMatchObject({ sent: true, said: expect.stringMatching(/^250/) });
    const [mail, ...others] = server.received;
    expect(others).toEqual([]);
    expect(mail).toMatchObject({
      secure: true,
      user: "console",
      from: "cluster@example.com",
      to: settings.to,
    });
    expect(mail?.source).toContain(`Subject: =?UTF-8?`);

    const wrong = { ...target, secrets: { password: "wrong" } };
    await tested.call("PUT", `${CHANNELS}/${id}`, owner, {
      name: "Mail",
      enabled: true,
      rule,
      target: wrong,
    });
    const refused = await tested.call("POST", `${CHANNELS}/${id}/tests`, owner);
    expect(refused.body).toMatchObject({ sent: false, said: expect.stringContaining("535") });

    const untrusted = { ...target, settings: { ...settings, authority: "" } };
    const kept = { name: "Mail", enabled: true, rule, target: { ...untrusted, secrets: {} } };
    expect((await tested.call("PUT", `${CHANNELS}/${id}`, owner, kept)).body.detail?.fields).toEqual({
      "target.secrets.password": "secret.other-server",
    });
    await tested.call("PUT", `${CHANNELS}/${id}`, owner, {
      name: "Mail",
      enabled: true,
      rule,
      target: untrusted,
    });
    expect((await tested.call("POST", `${CHANNELS}/${id}/tests`, owner)).body.sent).toBe(false);
    await tested.call("DELETE", `${CHANNELS}/${id}`, owner);
    await server.close();
  });

  it("encrypts secrets, never returns them, and requires them again for another server", async () => {
    const { id } = await create(webhook(`${service.url}/planted-key`));
    const { body: listed } = await tested.call("GET", CHANNELS, owner);
    const { prisma } = tested.parts.database;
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
    expect((await tested.call("PUT", `${CHANNELS}/${id}`, owner, kept)).body).toMatchObject({
      name: "Renamed",
    });
    expect((await tested.call("POST", `${CHANNELS}/${id}/tests`, owner)).body.sent).toBe(true);
    expect(service.received.pop()?.path).toBe("/planted-key");
    await tested.call("DELETE", `${CHANNELS}/${id}`, owner);

    const settings = { server: service.url };
    const ntfy = {
      name: "Phone",
      enabled: true,
      rule,
      target: { kind: "ntfy", settings, secrets: { topic: "ops" } },
    };
    const phone = await create(ntfy);
    const moved = {
      ...ntfy,
      target: { kind: "ntfy", settings: { server: "http://127.0.0.1:9" }, secrets: {} },
    };
    const { status, body } = await tested.call("PUT", `${CHANNELS}/${phone.id}`, owner, moved);
    expect([status, body.detail.fields]).toEqual([400, { "target.secrets.topic": "secret.other-server" }]);
    await tested.call("DELETE", `${CHANNELS}/${phone.id}`, owner);
  });

  it.each(["saved", "tested"])("shows a failing channel, and sends at once when it is %s", async (cure) => {
    const receiver = await HttpReceiver.start();
    onTestFinished(() => receiver.close());
    receiver.answer = { status: 429, headers: { "retry-after": "1800" }, body: "" };
    const { id } = await create(webhook(receiver.url));
    onTestFinished(async () => void (await tested.call("DELETE", `${CHANNELS}/${id}`, owner)));
    const { live, database } = tested.parts;
    const { notificationDelivery, notificationChannel } = database.prisma;
    const now = new Date();
    const text = { part: "begin", kind: "failover", level: "down", title: "alpha failed", text: "" };
    const times = { at: now, dueAt: now, nextAttemptAt: now };
    const { number } = await notificationDelivery.create({
      data: { id: randomUUID(), alertId: randomUUID(), channelId: id, state: "waiting", ...text, ...times },
    });
    const { error } = await eventually(
      "the card",
      async () => (await tested.call("GET", CHANNELS, owner)).body[0].failing,
    );
    expect(error).toContain("429");
    await notificationChannel.update({
      where: { id },
      data: { failingSince: new Date(Date.now() - 60_000) },
    });
    const hasRow = () => live.current.attention.some(({ kind }) => kind === "channel-failing");
    await eventually("the row", hasRow, 20);

    receiver.answer = { status: 200, body: "ok" };
    if (cure === "saved") await tested.call("PUT", `${CHANNELS}/${id}`, owner, webhook(receiver.url));
    else await tested.call("POST", `${CHANNELS}/${id}/tests`, owner);
    await eventually(
      "the message",
      () => notificationDelivery.count({ where: { number, state: "sent" } }),
      20,
    );
    await eventually("the row's end", () => !hasRow(), 20);
  });

  it("refuses what cannot work, at its field", async () => {
    const refusedAt = async (body: object) =>
      Object.keys((await tested.call("POST", CHANNELS, owner, body)).body.detail?.fields ?? {});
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
    expect((await tested.call("GET", CHANNELS, owner)).body).toEqual([]);
  });

  it("is for administrators of the whole console", async () => {
    const viewer = await tested.addPerson(owner, "vera", { console: "operator", clusters: {} });
    for (const [method, path] of [
      ["GET", CHANNELS],
      ["POST", CHANNELS],
      ["GET", "/api/v1/notification-deliveries"],
    ] as const) {
      const body = method === "POST" ? webhook(service.url) : undefined;
      expect((await tested.call(method, path, viewer, body)).status).toBe(403);
    }
  });

  it("tries again with growing delays, also after a restart, sends once, and gives up after a day", async () => {
    const { database } = tested.parts;
    const { id: channelId } = await create(webhook(service.url));
    const channels = new ChannelStore(database, await secretsKey(tested));
    let now = Date.now() + 3600_000; // of these outboxes alone: the console's own sends nothing that is due later
    const open = () =>
      new Outbox({
        database,
        channels,
        log: createLog("silent"),
        now: () => now,
        clusterName: () => "shop",
        send: (channel, message) => sendMessage(channel, message, { hosts: ["127.0.0.1"], proxy: null }),
      });
    const put = async (title: string) => {
      const due = new Date(now);
      await database.prisma.notificationDelivery.create({
        data: {
          id: randomUUID(),
          channelId,
          alertId: randomUUID(),
          part: "begin",
          kind: "failover",
          level: "at-risk",
          title,
          text: "",
          at: due,
          dueAt: due,
          nextAttemptAt: due,
          state: "waiting",
        },
      });
    };
    const only = async () => (await database.prisma.notificationDelivery.findMany())[0];
    service.received.splice(0);
    service.answer = { status: 503, body: "" };
    let outbox = open();
    await put("alpha failed");
    await outbox.look();
    expect(await only()).toMatchObject({ state: "waiting", attempts: 1, error: "HTTP 503" });
    await outbox.look();
    expect(service.received).toHaveLength(1);
    await outbox.close();

    outbox = open();
    now += 10_000;
    await outbox.look();
    now += 10_000;
    await outbox.look(); // too early: the second delay is longer
    expect(service.received).toHaveLength(2);
    service.answer = { status: 200, body: "" };
    now += 20_000;
    await Promise.all([outbox.look(), outbox.look()]);
    await outbox.look();
    expect(service.received.map(({ body }) => JSON.parse(body).title)).toEqual(Array(3).fill("alpha failed"));
    expect(await only()).toMatchObject({ state: "sent", attempts: 3, error: null });

    await database.prisma.notificationDelivery.deleteMany();
    service.answer = { status: 500, body: "" };
    await put("bravo failed");
    for (let hour = 0; hour < 30; hour++) {
      await outbox.look();
      now += 3600_000;
    }
    expect(await only()).toMatchObject({ state: "given-up", nextAttemptAt: null, error: "HTTP 500" });
    await outbox.close();
    const { body } = await tested.call("GET", "/api/v1/notification-deliveries", owner);
    expect(body).toMatchObject([{ title: "bravo failed", state: "given-up", error: "HTTP 500" }]);
  });

  it("goes on with the other channels when one cannot be read, says which, and takes its settings again", async () => {
    const { database } = tested.parts;
    const { prisma } = database;
    await prisma.notificationChannel.deleteMany();
    const damaged = await create({ ...webhook(service.url), name: "Damaged" });
    const whole = await create({ ...webhook(service.url), name: "Whole" });
    await prisma.notificationChannel.update({
      where: { id: damaged.id },
      data: { secrets: new Uint8Array(40) },
    });
    const settings = { host: "mail.example.com", port: 25, security: "none", from: "a@example.com" };
    const target = { kind: "email", settings: { ...settings, to: ["b@example.com"] }, secrets: {} };
    const emptied = await create({ name: "Emptied", enabled: false, rule, target });
    await prisma.notificationChannel.update({ where: { id: emptied.id }, data: { settings: {} } });
    const { body: listed } = await tested.call("GET", CHANNELS, owner);
    expect(listed.map(({ name, unreadable }: Record<string, unknown>) => [name, unreadable])).toEqual([
      ["Damaged", true],
      ["Emptied", true],
      ["Whole", undefined],
    ]);
    const channels = new ChannelStore(database, await secretsKey(tested));
    expect((await channels.enabled()).map(({ id }) => id).sort()).toEqual([damaged.id, whole.id].sort());

    const due = new Date();
    service.answer = { status: 200, body: "" };
    service.received.splice(0);
    const messages = [damaged.id, whole.id].map((channelId) => ({
      id: randomUUID(),
      channelId,
      alertId: randomUUID(),
      part: "begin",
      kind: "failover",
      text: "",
      level: "at-risk",
      title: "x",
      at: due,
      dueAt: due,
      nextAttemptAt: due,
      state: "waiting",
    }));
    await prisma.notificationDelivery.createMany({ data: messages });
    const rowOf = (channelId: string) => prisma.notificationDelivery.findFirst({ where: { channelId } });
    await eventually("the other channel has sent", async () => (await rowOf(whole.id))?.state === "sent");
    const failed = await eventually("the attempt is recorded", async () => {
      const row = await rowOf(damaged.id);
      return row?.error ? row : null;
    });
    expect(failed).toMatchObject({ state: "waiting", error: expect.stringContaining("Damaged") });

    const change = (secrets: object) =>
      tested.call("PUT", `${CHANNELS}/${damaged.id}`, owner, {
        name: "Damaged",
        enabled: true,
        rule,
        target: { kind: "webhook", settings: {}, secrets },
      });
    expect((await change({ signingSecret })).body.detail.fields).toHaveProperty(["target.secrets.url"]);
    expect((await change({ url: service.url, signingSecret })).body).not.toHaveProperty("unreadable");
    await eventually("its message is sent", async () => (await rowOf(damaged.id))?.state === "sent");
    expect((await tested.call("POST", `${CHANNELS}/${damaged.id}/tests`, owner)).body.sent).toBe(true);
  });

  it("does not send what was waiting when its channel was switched off", async () => {
    const { database } = tested.parts;
    const { id: channelId } = await create({ ...webhook(service.url), name: "Off", enabled: false });
    const due = new Date();
    service.received.splice(0);
    const { number } = await database.prisma.notificationDelivery.create({
      data: {
        id: randomUUID(),
        channelId,
        alertId: randomUUID(),
        part: "begin",
        kind: "failover",
        text: "",
        level: "at-risk",
        title: "x",
        at: due,
        dueAt: due,
        nextAttemptAt: due,
        state: "waiting",
      },
    });
    await eventually("it is given up", async () => {
      const row = await database.prisma.notificationDelivery.findUnique({ where: { number } });
      return row?.state === "given-up";
    });
    expect(service.received).toEqual([]);
  });

  /** A channel with an outbox whose clock is ahead, so that the console's own sends none of its messages. */
  async function backlog(target: object) {
    const { database } = tested.parts;
    await database.prisma.notificationChannel.deleteMany();
    const { id: channelId } = await create({ name: "Backlog", enabled: true, rule, target });
    let now = Date.now() + 3600_000;
    const outbox = new Outbox({
      database,
      channels: new ChannelStore(database, await secretsKey(tested)),
      log: createLog("silent"),
      now: () => now,
      clusterName: () => "shop",
      send: (channel, message) => sendMessage(channel, message, { hosts: ["127.0.0.1"], proxy: null }),
    });
    await outbox.close(); // only the test makes it look
    service.received.splice(0);
    service.answer = { status: 200, body: '{"errcode":0}' };
    return {
      channelId,
      async put(titles: string[], change: object = {}) {
        const at = new Date(now);
        const row = { channelId, part: "begin", kind: "failover", level: "at-risk", text: "Time: now" };
        const waiting = { ...row, at, dueAt: at, nextAttemptAt: at, state: "waiting" };
        await database.prisma.notificationDelivery.createMany({
          data: titles.map((title) => ({
            ...waiting,
            id: randomUUID(),
            alertId: randomUUID(),
            title,
            ...change,
          })),
        });
      },
      /** The bodies that the service gets in a look so many seconds later. */
      async lookAfter(seconds: number) {
        now += seconds * 1000;
        await outbox.look();
        return service.received.splice(0).map(({ body }) => JSON.parse(body));
      },
    };
  }
  const numbered = (count: number, title: string) =>
    Array.from({ length: count }, (_, at) => `${title} ${at}.`);
  const titlesOf = (bodies: { title: string }[]) => bodies.map(({ title }) => title);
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
    expect(await tested.parts.database.prisma.notificationDelivery.count({ where: { state: "sent" } })).toBe(
      32,
    );
  });

  it("sends the rest of a backlog when a bot refuses one of its messages", async () => {
    const { put, lookAfter } = await backlog(bot());
    const accepted: string[] = [];
    service.answerTo = ({ body }) => {
      if (body.includes("forbidden")) return { status: 200, body: '{"errcode":1}' };
      accepted.push(...(body.match(/fine \d/g) ?? []));
      return service.answer;
    };
    onTestFinished(() => {
      service.answerTo = null;
    });
    await put(["forbidden", ...numbered(4, "fine")], { level: "down" });
    for (let look = 0; look < 16; look++) await lookAfter(10);
    expect(accepted).toEqual(["fine 0", "fine 1", "fine 2", "fine 3"]);
  });

  it("holds back new messages too during Retry-After, and never merges for a webhook", async () => {
    const { put, lookAfter } = await backlog(webhook(service.url).target);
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
    const { put, lookAfter } = await backlog(webhook(service.url).target);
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
    const people = { from: "a@example.com", to: ["ops@example.com", "gone@example.com"] };
    const settings = { host: "127.0.0.1", port: server.port, security: "none", ...people };
    const { channelId, put, lookAfter } = await backlog({ kind: "email", settings, secrets: {} });
    const refusedRecipients = ["gone@example.com (550 No such user)"];
    const test = await tested.call("POST", `${CHANNELS}/${channelId}/tests`, owner);
    expect(test.body).toMatchObject({ sent: true, refusedRecipients });
    await put(["alpha failed"]);
    await lookAfter(0);
    const { body } = await tested.call("GET", "/api/v1/notification-deliveries", owner);
    expect(body).toMatchObject([{ state: "sent", refusedRecipients }]);
  });
});

const secretsKey = async ({ dataDir }: ConsoleUnderTest) => {
  const { openSecretsKey } = await import("@/server/identity/secrets-key");
  return openSecretsKey({ dataDir, secretsKeyFile: `${dataDir}/secrets-key` });
};
