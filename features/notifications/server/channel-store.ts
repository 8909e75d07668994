import { randomUUID } from "node:crypto";
import { z } from "zod";
import { type ChannelKind, channelKindSchema, channelOf } from "@/features/notifications/channels/all";
import type { Channel } from "@/features/notifications/channels/channel";
import {
  type NotificationChannel,
  type NotificationRule,
  notificationChannelSchema,
  notificationKindSchema,
  notificationRuleSchema,
  type WrittenChannel,
} from "@/features/notifications/protocol";
import { fieldCodes } from "@/protocol/field-codes";
import { problemError } from "@/protocol/phrase";
import { ProblemError } from "@/protocol/problem";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import { seal, unseal } from "@/server/identity/secret-box";

/** A channel with its secrets, for sending. */
export interface OpenChannel {
  id: string;
  name: string;
  kind: ChannelKind;
  enabled: boolean;
  settings: Record<string, unknown>;
  secrets: Record<string, string>;
  rule: NotificationRule;
}
type Row = Prisma.NotificationChannelGetPayload<object>;

/** Shown for a rule that cannot be read. */
const usualRule: NotificationRule = {
  clusters: null,
  level: "at-risk",
  kinds: [...notificationKindSchema.options],
  quietHours: null,
  timeZone: "UTC",
  language: "en",
};

const context = (id: string) => `notification-channel ${id}`;

/** Channels in the database, their secrets sealed with the console's key. */
export class ChannelStore {
  constructor(
    private readonly database: Database,
    private readonly key: Buffer,
  ) {}

  async list(): Promise<NotificationChannel[]> {
    const rows = await this.#table.findMany({ orderBy: [{ name: "asc" }, { id: "asc" }] });
    return rows.map((row) => this.#shown(row));
  }

  /** Rules of the channels that are to send. Secrets are only read to send: one that is damaged must not stop the others. */
  async enabled(): Promise<Pick<OpenChannel, "id" | "rule">[]> {
    const rows = await this.#table.findMany({ where: { enabled: true }, select: { id: true, rule: true } });
    return rows.flatMap(({ id, rule }) => {
      const { data } = notificationRuleSchema.safeParse(rule);
      return data ? [{ id, rule: data }] : [];
    });
  }

  /** @throws ProblemError `notification-channel.unknown` | `notification-channel.unreadable` */
  async open(id: string): Promise<OpenChannel> {
    return this.#open(await this.#require(id));
  }

  async create(written: WrittenChannel, createdBy: string): Promise<NotificationChannel> {
    const id = randomUUID();
    const data = { ...this.#data(id, written, written.target.secrets), createdBy, createdAt: new Date() };
    return this.#shown(await this.#table.create({ data: { id, ...data } }));
  }

  /**
   * Secrets that are not given stay, if they can be read. If the channel's server changes, they must be entered again, so
   * that no secret is sent to a server that it was not meant for.
   */
  async change(id: string, written: WrittenChannel): Promise<NotificationChannel> {
    const row = await this.#require(id);
    const before = this.#readable(row) ?? remainsOf(row);
    const { kind, settings, secrets } = written.target;
    if (kind !== before.kind) throw refused({ fields: { "target.kind": "value.not-a-choice" } });
    const { form } = channelOf(kind);
    const hasMoved = form.some(
      ({ name, destination }) => destination && settings[name] !== before.settings[name],
    );
    const missing = form.find(({ name, secret }) => secret && name in before.secrets && !(name in secrets));
    if (hasMoved && missing)
      throw refused({ fields: { [`target.secrets.${missing.name}`]: "secret.other-server" } });
    const all = { ...before.secrets, ...secrets };
    const data = { ...this.#data(id, written, all), error: null, failingSince: null };
    return this.#shown(await this.#table.update({ where: { id }, data }));
  }

  /** @throws ProblemError `notification-channel.unknown` */
  async remove(id: string): Promise<void> {
    const { count } = await this.#table.deleteMany({ where: { id } });
    if (count === 0) throw unknown();
  }

  /** `error`: why it did not accept a message; null: it did. */
  async noteResult(id: string, error: string | null, at: number): Promise<void> {
    if (error === null) await this.#table.updateMany({ where: { id }, data: { error, failingSince: null } });
    else {
      await this.#table.updateMany({ where: { id }, data: { error } });
      await this.#table.updateMany({
        where: { id, failingSince: null },
        data: { failingSince: new Date(at) },
      });
    }
  }

  get #table() {
    this.database.require();
    return this.database.prisma.notificationChannel;
  }

  async #require(id: string): Promise<Row> {
    const row = await this.#table.findUnique({ where: { id } });
    if (!row) throw unknown();
    return row;
  }

  #data(id: string, { name, enabled, target, rule }: WrittenChannel, given: Record<string, string>) {
    const { kind } = target;
    const channel = channelOf(kind);
    const secrets = requireForm("target.secrets", channel.secrets, given);
    const settings = requireForm("target.settings", channel.settings, target.settings) as object;
    const sealed = seal(JSON.stringify(secrets), this.key, context(id));
    return { name, kind, enabled, settings, secrets: sealed, rule };
  }

  #open(row: Row): OpenChannel {
    try {
      const { id, name, kind, enabled, settings, secrets, rule } = row;
      return {
        id,
        name,
        enabled,
        kind: channelKindSchema.parse(kind),
        settings: settingsSchema.parse(settings),
        secrets: z.record(z.string(), z.string()).parse(JSON.parse(unseal(secrets, this.key, context(id)))),
        rule: notificationRuleSchema.parse(rule),
      };
    } catch (cause) {
      throw unreadable(row.name, cause);
    }
  }

  #readable(row: Row): OpenChannel | null {
    try {
      return this.#open(row);
    } catch {
      return null;
    }
  }

  #shown(row: Row): NotificationChannel {
    const open = this.#readable(row);
    const host = open && knownHost(open);
    const { id, name, kind, enabled, settings, secrets, rule } = open ?? remainsOf(row);
    return notificationChannelSchema.parse({
      id,
      name,
      kind,
      enabled,
      settings,
      rule,
      secrets: Object.keys(secrets),
      ...(host === null ? { host: "", unreadable: true } : { host }),
      ...(row.failingSince && { failing: { since: row.failingSince.getTime(), error: row.error ?? "" } }),
      createdBy: row.createdBy,
      createdAt: row.createdAt.getTime(),
    });
  }
}

const settingsSchema = notificationChannelSchema.shape.settings;

/** What is shown of a channel that cannot be read, so that it can be entered again or deleted. */
const remainsOf = ({ id, name, kind, enabled, settings, rule }: Row): OpenChannel => ({
  id,
  name,
  enabled,
  secrets: {},
  kind: channelKindSchema.catch("webhook").parse(kind),
  settings: settingsSchema.catch({}).parse(settings),
  rule: notificationRuleSchema.catch(usualRule).parse(rule),
});

/** null: settings or secrets are incomplete. */
function knownHost(channel: OpenChannel): string | null {
  try {
    return z.string().parse(hostOf(channelOf(channel.kind), channel));
  } catch {
    return null;
  }
}

/** Where its messages go, without what is secret in the address. */
export function hostOf(channel: Channel, given: Pick<OpenChannel, "settings" | "secrets">): string {
  const message = { id: "", title: "", text: "", level: "notice", kind: "", cluster: null, at: 0 } as const;
  const request = channel.request(given, message, { now: 0, hmac: () => "" });
  return request.by === "http" ? new URL(request.url).hostname : request.server.host;
}

function requireForm<T>(place: string, schema: z.ZodType<T>, value: unknown): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  const [[path, code] = ["", "value.malformed"]] = Object.entries(fieldCodes(parsed.error.issues));
  throw refused({ fields: { [`${place}.${path}`]: code } });
}

const refused = (detail: { fields: Record<string, string> }) =>
  new ProblemError({
    code: "input.invalid",
    message: "The channel was not saved.",
    detail,
  });

const unreadable = (channel: string, cause: unknown) =>
  problemError({ code: "notification-channel.unreadable", params: { channel } }, { cause });

const unknown = () => problemError({ code: "notification-channel.unknown" });
