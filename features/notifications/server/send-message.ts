import { createHmac } from "node:crypto";
import { rootCertificates } from "node:tls";
import { HOUR_MS } from "@/common/time-units";
import { channelOf } from "@/features/notifications/channels/all";
import type {
  HttpAnswer,
  HttpRequest,
  Mail,
  Message,
  Tools,
} from "@/features/notifications/channels/channel";
import { fitMessage } from "@/features/notifications/channels/fit-message";
import type { OpenChannel } from "@/features/notifications/server/channel-store";
import { outgoingFetch } from "@/server/outgoing/outgoing-fetch";
import { ProxyError, type ProxySettings, proxyFor } from "@/server/outgoing/proxy";
import { tidyPem } from "@/server/pem";

const DEADLINE_MS = 15_000;
/** The rest of an answer is not read. */
const MOST_BYTES = 64 * 1024;
const MOST_SAID = 200;
/** For status 429 without a time. */
const USUAL_PAUSE_MS = 60_000;
const LONGEST_PAUSE_MS = HOUR_MS;

export interface Outcome {
  sent: boolean;
  /** What the service answered, or why it could not be asked; short, without secrets. */
  said: string;
  /** The service asks for no requests for so long. */
  pauseMs?: number;
  /** Of an e-mail that was sent to the others. */
  refusedRecipients?: string[];
}

interface Route {
  /** The only hosts that messages may go to; empty: any. */
  hosts: readonly string[];
  proxy: ProxySettings | null;
}

const hmac: Tools["hmac"] = (key, text, encoding) => createHmac("sha256", key).update(text).digest(encoding);

/** Sends one message now. */
export async function sendMessage(
  channel: Pick<OpenChannel, "kind" | "settings" | "secrets">,
  message: Message,
  { hosts, proxy }: Route,
): Promise<Outcome> {
  const kind = channelOf(channel.kind);
  const short = (text: string) => withoutSecrets(text, channel.secrets).slice(0, MOST_SAID);
  try {
    const request = kind.request(channel, fitMessage(kind, message), { now: Date.now(), hmac });
    const host = request.by === "http" ? new URL(request.url).hostname : request.server.host;
    if (hosts.length > 0 && !hosts.includes(host))
      return { sent: false, said: `UNDERSTUDY_NOTIFICATION_HOSTS does not allow ${host}` };
    if (request.by === "smtp") {
      const { response, refused } = await sendMail(request, proxyFor(proxy, host, request.server.port));
      return {
        sent: true,
        said: short(response),
        ...(refused.length > 0 && { refusedRecipients: refused.map(short) }),
      };
    }
    const answer = await post(request, proxy);
    const why = kind.refusal(answer);
    if (why === null) return { sent: true, said: `HTTP ${answer.status}` };
    const pause =
      answer.retryAfterMs ?? kind.pauseAfter?.(answer) ?? (answer.status === 429 ? USUAL_PAUSE_MS : 0);
    return {
      sent: false,
      said: short(why),
      ...(pause > 0 && { pauseMs: Math.min(pause, LONGEST_PAUSE_MS) }),
    };
  } catch (thrown) {
    return { sent: false, said: short(thrown instanceof Error ? thrown.message : String(thrown)) };
  }
}

/** Redirects are answers like others: nothing follows them. */
async function post(
  { url, headers, body }: HttpRequest,
  proxy: ProxySettings | null,
): Promise<HttpAnswer & { retryAfterMs: number | null }> {
  const deadline = new AbortController();
  const timer = setTimeout(
    () => deadline.abort(new Error(`no answer within ${DEADLINE_MS / 1000} s`)),
    DEADLINE_MS,
  );
  try {
    const answer = await outgoingFetch(proxy)(url, {
      method: "POST",
      headers,
      body,
      signal: deadline.signal,
    });
    let start = Buffer.alloc(0);
    for await (const piece of (answer.body ?? []) as AsyncIterable<Uint8Array>) {
      start = Buffer.concat([start, piece]).subarray(0, MOST_BYTES);
      if (start.length === MOST_BYTES) break;
    }
    const retryAfterMs = delayOf(answer.headers.get("retry-after") ?? "");
    return { status: answer.status, text: start.toString("utf8"), retryAfterMs };
  } finally {
    clearTimeout(timer);
  }
}

/** Retry-After is a number of seconds, or a date. */
function delayOf(retryAfter: string): number | null {
  const delay = /^[\d.]+$/.test(retryAfter) ? Number(retryAfter) * 1000 : Date.parse(retryAfter) - Date.now();
  return delay > 0 ? delay : null;
}

async function sendMail({ server, login, from, to, subject, text, id }: Mail, proxy: URL | null) {
  const { host, port, security, authority } = server;
  const { createTransport } = await import("nodemailer");
  const transport = createTransport({
    host,
    port,
    secure: security === "tls",
    requireTLS: security === "starttls",
    ignoreTLS: security === "none",
    ...(proxy && { proxy: proxy.href }),
    ...(login && { auth: { user: login.user, pass: login.password } }),
    ...(authority && { tls: { ca: [...rootCertificates, tidyPem(authority)] } }),
    connectionTimeout: DEADLINE_MS,
    greetingTimeout: DEADLINE_MS,
    socketTimeout: DEADLINE_MS,
    // The text is text: nothing in it is read from files or addresses.
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  try {
    const { response, rejectedErrors = [] } = await transport.sendMail({
      from: { name: "Understudy", address: from },
      to,
      subject,
      text,
      messageId: `<${id}@understudy>`,
      headers: { "auto-submitted": "auto-generated" },
    });
    return { response, refused: rejectedErrors.map((error) => `${error.recipient} (${error.response})`) };
  } catch (thrown) {
    // An error with a response code is the mail server's own answer.
    const { message, code = "?", responseCode } = thrown as NodeJS.ErrnoException & { responseCode?: number };
    throw proxy && !responseCode ? new ProxyError(proxy, host, message || code) : thrown;
  } finally {
    transport.close();
  }
}

/** Services may repeat parts of the request in their answers. */
function withoutSecrets(text: string, secrets: Record<string, string>): string {
  const hidden = Object.values(secrets)
    .filter((secret) => secret.length >= 4)
    .reduce((left, secret) => left.replaceAll(secret, "•••"), text);
  return hidden.replace(/[\p{Cc}\p{Cs}]+/gu, " ").trim();
}
