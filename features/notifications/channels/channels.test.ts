import { createHmac, randomBytes } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { type ChannelKind, channelKinds, channelOf } from "@/features/notifications/channels/all";
import type { Message } from "@/features/notifications/channels/channel";
import { sendMessage } from "@/features/notifications/server/send-message";
import { MailReceiver, mailTarget } from "@/features/notifications/testing/mail-receiver";
import { webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { LoopbackProxy } from "@/server/outgoing/testing/loopback-proxy";

const message: Message = {
  id: "5f0c7c9e-8c1e-4d1f-9d59-0a4f8a3f5b10",
  level: "down",
  kind: "service-down",
  cluster: "shop",
  title: "[shop] Web is down: <nginx> & co. failed on *alpha*",
  text: "网站 is away\nTime: now",
  at: 5,
};
const whole = `Understudy: ${message.title}\n${message.text}`;
const withoutTags = whole.replace("<nginx>", "＜nginx＞");
const ALLOWED = { hosts: ["127.0.0.1"], proxy: null };
const webhook = (url: string) => webhookChannel(url).target;

describe("each service gets a message as it documents it", () => {
  let service: HttpReceiver;
  beforeAll(async () => {
    service = await HttpReceiver.start();
  });
  afterAll(() => service?.close());
  beforeEach(() => {
    service.received.splice(0);
    service.answer = { status: 200, body: "ok" };
  });

  /** Sends, and answers the one request with its body read. */
  async function sent(kind: ChannelKind, secrets: Record<string, string>, settings = {}) {
    const outcome = await sendMessage({ kind, secrets, settings }, message, ALLOWED);
    const [request, ...others] = service.received.splice(0);
    expect(others).toEqual([]);
    if (!request) throw new Error(`nothing came: ${outcome.said}`);
    expect(request.method).toBe("POST");
    expect(request.headers["content-type"]).toMatch(/^application\/json/);
    return { ...request, outcome, json: JSON.parse(request.body) };
  }

  it("Slack: text with its three signs escaped; its word for what is wrong is shown", async () => {
    const { path, json, outcome } = await sent("slack", { url: `${service.url}/services/T0/B0/x` });
    expect(path).toBe("/services/T0/B0/x");
    expect(json).toEqual({ text: whole.replace("<nginx> &", "&lt;nginx&gt; &amp;"), mrkdwn: false });
    expect(outcome).toEqual({ sent: true, said: "HTTP 200" });
    service.answer = { status: 404, body: "channel_not_found" };
    const refused = await sent("slack", { url: service.url });
    expect(refused.outcome).toEqual({ sent: false, said: "HTTP 404 channel_not_found" });
  });

  it("Teams: an adaptive card whose text is not read as Markdown", async () => {
    service.answer = { status: 202, body: "" };
    const { json, outcome } = await sent("teams", { url: service.url });
    expect(json).toMatchObject({
      type: "message",
      attachments: [
        {
          contentType: "application/vnd.microsoft.card.adaptive",
          content: { type: "AdaptiveCard", version: "1.2" },
        },
      ],
    });
    const lines = json.attachments[0].content.body.map(
      ({ type, inlines }: { type: string; inlines: { text: string }[] }) => [type, inlines[0]?.text],
    );
    expect(lines).toEqual(whole.split("\n").map((line) => ["RichTextBlock", line]));
    expect(outcome.sent).toBe(true);
    service.answer = {
      status: 200,
      body: "Microsoft Teams endpoint returned HTTP error 429 with ContextId x",
    };
    expect((await sent("teams", { url: service.url })).outcome.sent).toBe(false);
  });

  it("DingTalk: signed with time and secret in the address; its error code counts, not the status", async () => {
    service.answer = { status: 200, body: '{"errcode":0,"errmsg":"ok"}' };
    const url = `${service.url}/robot/send?access_token=abc`;
    const { path, json, outcome } = await sent("dingtalk", { url, signingSecret: "SECret" });
    const query = new URL(path, service.url).searchParams;
    const timestamp = query.get("timestamp") ?? "";
    expect(Math.abs(Date.now() - Number(timestamp))).toBeLessThan(60_000);
    const sign = createHmac("sha256", "SECret").update(`${timestamp}\nSECret`).digest("base64");
    expect([query.get("access_token"), query.get("sign")]).toEqual(["abc", sign]);
    expect(json).toEqual({ msgtype: "text", text: { content: whole } });
    expect(outcome.sent).toBe(true);
    service.answer = { status: 200, body: '{"errcode":310000,"errmsg":"sign not match"}' };
    const refused = await sent("dingtalk", { url });
    expect(refused.outcome).toEqual({ sent: false, said: "310000 sign not match" });
    expect(refused.path).toBe("/robot/send?access_token=abc");
  });

  it("WeCom: at most 2048 bytes", async () => {
    service.answer = { status: 200, body: '{"errcode":0,"errmsg":"ok"}' };
    const url = `${service.url}/cgi-bin/webhook/send?key=k`;
    expect((await sent("wecom", { url })).json).toEqual({ msgtype: "text", text: { content: withoutTags } });
    const long = { ...message, text: "网".repeat(2000) };
    await sendMessage({ kind: "wecom", secrets: { url }, settings: {} }, long, ALLOWED);
    const { content } = JSON.parse(service.received[0]?.body ?? "").text;
    expect(Buffer.byteLength(content)).toBeLessThanOrEqual(2048);
    expect(content).toMatch(/网…$/);
  });

  it("Feishu: time in seconds, and a signature of nothing with time and secret as its key", async () => {
    service.answer = { status: 200, body: '{"code":0,"msg":"success"}' };
    const { json, outcome } = await sent("feishu", { url: service.url, signingSecret: "geheim" });
    const { timestamp, sign, ...rest } = json;
    expect(Math.abs(Date.now() / 1000 - Number(timestamp))).toBeLessThan(60);
    expect(sign).toBe(createHmac("sha256", `${timestamp}\ngeheim`).update("").digest("base64"));
    expect(rest).toEqual({ msg_type: "text", content: { text: withoutTags } });
    expect(outcome.sent).toBe(true);
    service.answer = { status: 200, body: '{"code":19021,"msg":"sign match fail"}' };
    expect((await sent("feishu", { url: service.url })).outcome.said).toBe("19021 sign match fail");
  });

  it("Telegram: the token in the address, and never in what is shown", async () => {
    service.answer = { status: 200, body: '{"ok":true,"result":{}}' };
    const token = "123456:ABC-def";
    const settings = { server: `${service.url}/`, chat: "-100123" };
    const { path, json, outcome } = await sent("telegram", { token }, settings);
    expect(path).toBe(`/bot${token}/sendMessage`);
    expect(json).toEqual({ chat_id: "-100123", text: whole });
    expect(outcome.sent).toBe(true);
    service.answer = { status: 401, body: `{"ok":false,"description":"Unauthorized ${token}"}` };
    expect((await sent("telegram", { token }, settings)).outcome).toEqual({
      sent: false,
      said: "false Unauthorized •••",
    });
  });

  it("ntfy: to the server's root, with a priority by severity and the access token", async () => {
    const settings = { server: service.url };
    const { path, json, headers } = await sent("ntfy", { topic: "ops", accessToken: "tk_1" }, settings);
    expect([path, headers.authorization]).toEqual(["/", "Bearer tk_1"]);
    expect(json).toEqual({
      topic: "ops",
      title: `Understudy: ${message.title}`,
      message: message.text,
      priority: 5,
    });
  });

  it("webhook: the message as JSON, signed over time and body", async () => {
    const signingSecret = randomBytes(16).toString("hex");
    const { json, body, headers } = await sent("webhook", { url: service.url, signingSecret });
    expect(json).toEqual(message);
    const time = headers["understudy-timestamp"];
    const right = createHmac("sha256", signingSecret).update(`${time}.${body}`).digest("hex");
    expect(headers["understudy-signature"]).toBe(`sha256=${right}`);
  });

  const channel = (kind: ChannelKind) => ({
    kind,
    settings: { server: service.url, chat: "1" },
    secrets: { url: service.url, token: "1:a", topic: "ops", signingSecret: "x".repeat(16) },
  });
  const bodyOf = async (kind: ChannelKind, change: Partial<Message>) => {
    await sendMessage(channel(kind), { ...message, ...change }, ALLOWED);
    return service.received.pop()?.body ?? "";
  };

  it.each(channelKinds.filter((kind) => kind !== "email" && kind !== "webhook"))(
    "%s: a message of any length has the keyword and is cut",
    async (kind) => {
      const body = await bodyOf(kind, { title: "网".repeat(20_000), text: '"<'.repeat(20_000) });
      expect(body).toContain("Understudy");
      expect(Buffer.byteLength(body)).toBeLessThan(10_000);
    },
  );

  it.each([
    ["feishu", '<at user_id="all">all</at> [here](https://x.test)', /[<>]|\]\(/],
    ["wecom", '<a href="https://x.test">here</a> <@boss>', /[<>]/],
    ["slack", "<!channel> <https://x.test|here>", /[<>]/],
    ["telegram", "ask @boss", /@boss/],
  ] as const)("%s: a node's text mentions nobody and hides no link", async (kind, text, markup) => {
    const body = await bodyOf(kind, { title: text, text: `${text} postgresql@15-main` });
    expect(body).not.toMatch(markup);
    expect(body).toContain("postgresql@15-main");
  });

  it.each([
    ["slack", 429, { "retry-after": "30" }, "rate_limited", 30_000],
    ["webhook", 503, { "retry-after": "Fri, 31 Dec 9999 23:59:59 GMT" }, "", 3_600_000],
    ["webhook", 429, { "retry-after": "soon" }, "", 60_000],
    ["webhook", 500, {}, "", undefined],
    ["telegram", 429, {}, '{"ok":false,"parameters":{"retry_after":7}}', 7000],
    ["dingtalk", 200, {}, '{"errcode":130101,"errmsg":"send too fast"}', 600_000],
    ["dingtalk", 200, {}, '{"errcode":410100,"errmsg":"send too fast"}', 600_000],
    ["wecom", 200, {}, '{"errcode":45009,"errmsg":"api freq out of limit"}', 60_000],
    ["feishu", 200, {}, '{"code":11232,"msg":"frequency limited"}', 10_000],
    ["teams", 200, {}, "Microsoft Teams endpoint returned HTTP error 429", 30_000],
  ] as const)("%s: %i %j %s asks for a pause of %s ms", async (kind, status, headers, body, pauseMs) => {
    service.answer = { status, headers, body };
    const outcome = await sendMessage(channel(kind), message, ALLOWED);
    expect([outcome.sent, outcome.pauseMs]).toEqual([false, pauseMs]);
  });
});

describe("sending is careful", () => {
  it("follows no redirect, reads only the beginning of an answer, and shows none of it", async () => {
    const [service, elsewhere] = [await HttpReceiver.start(), await HttpReceiver.start()];
    service.answer = { status: 302, headers: { location: elsewhere.url }, body: "" };
    expect(await sendMessage(webhook(service.url), message, ALLOWED)).toEqual({
      sent: false,
      said: "HTTP 302",
    });
    expect(elsewhere.received).toEqual([]);
    service.answer = { status: 500, body: "private ".repeat(1_000_000) };
    expect(await sendMessage(webhook(service.url), message, ALLOWED)).toEqual({
      sent: false,
      said: "HTTP 500",
    });
    await Promise.all([service.close(), elsewhere.close()]);
  });

  it("sends nothing to a host that the settings do not allow, and says so", async () => {
    const service = await HttpReceiver.start();
    const { sent, said } = await sendMessage(webhook(service.url), message, {
      hosts: ["mail.example"],
      proxy: null,
    });
    expect([sent, service.received.length]).toEqual([false, 0]);
    expect(said).toContain("UNDERSTUDY_NOTIFICATION_HOSTS");
    await service.close();
  });

  it("takes only addresses as they are meant", () => {
    const takes = (url: unknown) => channelOf("slack").secrets.safeParse({ url }).success;
    for (const url of ["https://hooks.example/services/x?key=1", "http://192.0.2.5:8080/"])
      expect(takes(url), url).toBe(true);
    const bad = [
      "",
      "hooks.example",
      "ftp://x/",
      "file:///etc/passwd",
      "https://",
      "https://u:p@x/",
      "https://a b/",
      "javascript:alert(1)",
      "https:\\\\x",
      `https://x/${"y".repeat(2000)}`,
      7,
      null,
    ];
    for (const url of bad) expect(takes(url), String(url)).toBe(false);
  });
});

/** The vendors publish programs, not results. These values come from their Python samples, with the samples' secrets. */
describe("a signature equals that of the vendor's sample code", () => {
  const signed = (kind: ChannelKind, signingSecret: string, now: number) =>
    channelOf(kind).request({ settings: {}, secrets: { url: "https://bot.test/", signingSecret } }, message, {
      now,
      hmac: (key, text, encoding) => createHmac("sha256", key).update(text).digest(encoding),
    });

  it("for DingTalk", () => {
    expect(signed("dingtalk", "this is secret", 1_577_262_236_757)).toMatchObject({
      url: "https://bot.test/?timestamp=1577262236757&sign=hmPWwU%2B7lVdm3ZZz0r9tSfx0L4Q26jWOZr9%2BGs6EZQM%3D",
    });
  });

  it("for Feishu", () => {
    expect(signed("feishu", "demo", 1_599_360_473_999)).toMatchObject({
      body: expect.stringContaining(
        '"timestamp":"1599360473","sign":"l1N0gAcBjdwBvGm1xMjOF0XSyaLRpR7tuO5dHfhAYc8="',
      ),
    });
  });
});

describe("an e-mail channel", () => {
  const { settings } = mailTarget(25);
  const certificate = (lines: number) =>
    `-----BEGIN CERTIFICATE-----\n${`${"A".repeat(64)}\n`.repeat(lines)}-----END CERTIFICATE-----\n`;
  const takes = (authority: string) =>
    channelOf("email").settings.safeParse({ ...settings, authority }).success;

  it("takes a chain of certificates up to 20,000 characters", () => {
    expect([0, 1, 9, 10].map((count) => takes(certificate(30).repeat(count)))).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });

  it("refuses a stray line after many certificates without backtracking for ever", () => {
    expect(takes(`${certificate(1).repeat(100)}stray`)).toBe(false);
  });
});

describe("through the proxy", () => {
  it("a webhook and an e-mail arrive, and a failure names the proxy", async () => {
    const [proxy, service] = [await LoopbackProxy.start(), await HttpReceiver.start()];
    const mails = await MailReceiver.start({ disabledCommands: ["STARTTLS", "AUTH"] });
    onTestFinished(async () => void (await Promise.all([proxy.close(), service.close(), mails.close()])));
    const url = `http://hook.test:${service.port}/`;
    const channels = [webhook(url), mailTarget(mails.port, { host: "mail.test" })] as const;
    const send = async () => {
      const route = { hosts: [], proxy: proxy.settings };
      return [await sendMessage(channels[0], message, route), await sendMessage(channels[1], message, route)];
    };
    expect(await send()).toMatchObject([{ sent: true }, { sent: true }]);
    expect(proxy.asked).toEqual([`POST ${url}`, `CONNECT mail.test:${mails.port}`]);
    expect([service.received.length, mails.received.length]).toEqual([1, 1]);
    const failed = (reason: string) =>
      Array(2).fill({
        sent: false,
        said: expect.stringMatching(`through the proxy ${proxy.host}: .*${reason}`),
      });
    proxy.refusal = 403;
    expect(await send()).toEqual(failed("403"));
    await proxy.close();
    expect(await send()).toEqual(failed("ECONNREFUSED"));
  });
});
