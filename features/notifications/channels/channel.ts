import { z } from "zod";
import { textSchema } from "@/protocol/names";

/** A message as it is sent: rendered in the channel's language. */
export interface Message {
  /** Stays the same when it is sent again, so that receivers can tell. */
  id: string;
  /** One line. */
  title: string;
  /** Several lines, without the title. */
  text: string;
  level: "down" | "at-risk" | "notice";
  kind: string;
  /** Name of the cluster; null: it is about none. */
  cluster: string | null;
  /** When it happened, ms since 1970. */
  at: number;
}

export interface HttpRequest {
  by: "http";
  url: string;
  headers: Record<string, string>;
  body: string;
}
export interface Mail {
  by: "smtp";
  server: { host: string; port: number; security: "starttls" | "tls" | "none"; authority: string };
  login: { user: string; password: string } | null;
  from: string;
  to: string[];
  subject: string;
  text: string;
  id: string;
}
export interface HttpAnswer {
  status: number;
  /** Its beginning. */
  text: string;
}

/** What a channel's file is given besides the message: it runs in browsers too, for the form. */
export interface Tools {
  now: number;
  hmac(key: string, text: string, encoding: "hex" | "base64"): string;
}

/** One line of a channel's form. Its label is in the words under `field`. */
export interface FormField {
  name: string;
  input: "text" | "password" | "number" | "list" | "lines" | "choice";
  choices?: readonly string[];
  /** What the field holds in a new form. */
  initial?: string | number;
  /** Kept sealed and never shown again. */
  secret?: true;
  optional?: true;
  /** When it changes, secrets are asked for again: they would go to another server. */
  destination?: true;
}

interface Given<S, K> {
  settings: S;
  secrets: K;
}

/**
 * Everything about one kind of channel: what is entered, and how a message becomes a request. `refusal` says why a service
 * that answered did not take the message, in the service's own words where these are documented; null: it took it.
 */
export interface Channel<S = unknown, K = unknown> {
  settings: z.ZodType<S>;
  secrets: z.ZodType<K>;
  form: readonly FormField[];
  /** The least time between two messages, and the size of one. Without limits, messages are never changed or merged. */
  limits?: { gapMs: number; bytes: number };
  /** Every title contains the keyword. */
  hasKeyword?: true;
  /** Disarms what the service would read as its own markup. */
  escapeMarkup?(text: string): string;
  /** The pause in ms that a refusal asks for in the service's own way, instead of Retry-After. */
  pauseAfter?(answer: HttpAnswer): number | undefined;
  request(given: Given<S, K>, message: Message, tools: Tools): HttpRequest | Mail;
  refusal(answer: HttpAnswer): string | null;
}

export const defineChannel = <S, K>(channel: Channel<S, K>): Channel<S, K> => channel;

export const noSettings = z.strictObject({});
export const wordSchema = textSchema.min(1).max(500);

/** An address as the administrator has it from the service. What stands before an @ in it would be a password in clear. */
export const receiverSchema = z.string().max(2000).refine(isReceiver, { error: "receiver.invalid" });

function isReceiver(text: string): boolean {
  if (!/^https?:\/\/[^\s\\]+$/i.test(text) || !URL.canParse(text)) return false;
  const { username, password, hostname } = new URL(text);
  return hostname !== "" && username === "" && password === "";
}

export const secretUrl: FormField = { name: "url", input: "text", secret: true };

export const jsonRequest = (
  url: string,
  body: object,
  headers: Record<string, string> = {},
): HttpRequest => ({
  by: "http",
  url,
  headers: { "content-type": "application/json; charset=utf-8", ...headers },
  body: JSON.stringify(body),
});

export const wholeText = ({ title, text }: Message) => `${title}\n${text}`;

/** At most so many bytes of UTF-8, without half a sign. */
export function withinBytes(text: string, most: number): string {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length <= most) return text;
  // As a stream, the decoder holds back an incomplete character.
  return `${new TextDecoder().decode(bytes.slice(0, most - 3), { stream: true })}…`;
}

/** For services that read tags and links in plain text, and have no way to escape them: full-width characters look alike. */
export const withoutTags = (text: string) =>
  text.replaceAll("<", "＜").replaceAll(">", "＞").replaceAll("](", "]（");

export const refusedStatus = ({ status }: HttpAnswer): string | null =>
  status >= 200 && status < 300 ? null : `HTTP ${status}`;

/** For services that say in a JSON answer how it went, some with status 200 whatever happened. */
export function refusalInJson(
  answer: HttpAnswer,
  fields: { code: string; took: unknown; why: string },
): string | null {
  const said = jsonOf(answer.text);
  if (said && fields.code in said) {
    if (said[fields.code] === fields.took) return refusedStatus(answer);
    return `${said[fields.code]} ${said[fields.why] ?? ""}`.trim();
  }
  return refusedStatus(answer) ?? "HTTP 200, but not the answer of this service";
}

export function jsonOf(text: string): Record<string, unknown> | null {
  try {
    const said: unknown = JSON.parse(text);
    return typeof said === "object" && said !== null ? (said as Record<string, unknown>) : null;
  } catch {
    return null;
  }
}
