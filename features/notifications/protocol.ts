import { z } from "zod";
import { channelKindSchema, channelKinds, channelOf } from "@/features/notifications/channels/all";
import { attentionLevelSchema } from "@/protocol/attention-level";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import {
  cursorSchema,
  idSchema,
  instantSchema,
  nameListSchema,
  textSchema,
  timeOfDaySchema,
} from "@/protocol/names";
import type { Phrase } from "@/protocol/problem";
import { timeZoneSchema } from "@/protocol/time-zone";

/** What messages are about. */
export const notificationKindSchema = z.enum([
  "service-down", // clients are not served
  "failover", // a node was lost, or a group moved after a failure
  "restart", // a resource failed and works again where it was
  "at-risk", // the next failure would cost more than it should
  "recovered", // the end of one of these; sent only to channels that got its beginning
  "drill-failed",
  "emergency", // a dangerous operation started without approval; sent whichever kinds a channel has chosen
]);

/** A failure that another feature causes on purpose. Nothing is sent about what breaks in its time, only its own result. */
export interface PlannedFailure {
  id: string;
  startedAt: number;
  endedAt: number | null;
  /** false: it was refused or skipped, so whatever broke in its time is real. */
  causedFailure: boolean;
  /** Why a message is sent when it has ended; null: all went well. */
  complaint: Phrase | null;
}
export type ReadPlannedFailures = (clusterId: string) => Promise<PlannedFailure[]>;

/** Which messages a channel gets, when, and in which words. */
export const notificationRuleSchema = z.strictObject({
  /** null: all, also those to come. */
  clusters: z.array(idSchema).min(1).max(1000).nullable(),
  /** From this level on. */
  level: attentionLevelSchema,
  kinds: z.array(notificationKindSchema).min(1).max(20),
  /** Messages wait until the end of these hours. */
  quietHours: z
    .strictObject({
      from: timeOfDaySchema,
      to: timeOfDaySchema,
      /** What is down is sent all the same. */
      downPasses: z.boolean(),
    })
    .nullable(),
  /** Of the quiet hours and of the times in messages: `Asia/Shanghai`. */
  timeZone: timeZoneSchema,
  language: z.enum(["en", "zh"]),
});
export type NotificationRule = z.infer<typeof notificationRuleSchema>;

/** Where messages go. Of a channel that exists, secrets that are not given stay as they are. */
const targets = channelKinds.map((kind) => {
  const { settings, secrets } = channelOf(kind);
  return z.strictObject({
    kind: z.literal(kind),
    settings: settings as z.ZodType<Record<string, unknown>>,
    secrets: (secrets as z.ZodObject).partial() as z.ZodType<Record<string, string>>,
  });
});
type Target = (typeof targets)[number];
export const channelTargetSchema = z.discriminatedUnion("kind", targets as [Target, ...Target[]]);
export type ChannelTarget = z.infer<typeof channelTargetSchema>;

const writtenSchema = z.strictObject({
  name: textSchema
    .trim()
    .min(1)
    .max(100)
    .refine((name) => !/[\r\n]/.test(name), { error: "text.control-characters" }),
  enabled: z.boolean(),
  target: channelTargetSchema,
  rule: notificationRuleSchema,
});
export type WrittenChannel = z.infer<typeof writtenSchema>;

export const notificationChannelSchema = z.strictObject({
  id: idSchema,
  name: z.string(),
  kind: channelKindSchema,
  enabled: z.boolean(),
  settings: z.record(z.string(), z.union([z.string(), z.number(), z.array(z.string())])),
  /** Names of the secrets that are kept. */
  secrets: z.array(z.string()),
  /** The host that messages go to. */
  host: z.string(),
  /** Its secrets or settings are damaged, or sealed with another key: nothing can be sent until they are entered again. */
  unreadable: z.literal(true).optional(),
  /** Its last message or test was not accepted. Saving it, or a message that is accepted, ends this. */
  failing: z.strictObject({ since: instantSchema, error: z.string() }).optional(),
  rule: notificationRuleSchema,
  createdBy: z.string(),
  createdAt: instantSchema,
});
export type NotificationChannel = z.infer<typeof notificationChannelSchema>;

/** Addresses that the mail server refused, each with its answer. The others got the e-mail. */
const refusedRecipients = z.array(z.string()).optional();

export const notificationDeliverySchema = z.strictObject({
  id: idSchema,
  /** Counts up; for `before`. */
  number: z.number().int(),
  channelId: idSchema,
  clusterId: idSchema.nullable(),
  kind: notificationKindSchema,
  level: attentionLevelSchema,
  title: z.string(),
  text: z.string(),
  /** When it happened. */
  at: instantSchema,
  /** `waiting`: for its first or next attempt. `given-up`: the service did not accept it for a day, or the channel was off when it was due. */
  state: z.enum(["waiting", "sent", "given-up"]),
  attempts: z.number().int(),
  nextAttemptAt: instantSchema.nullable(),
  sentAt: instantSchema.nullable(),
  /** What the last attempt failed with, as the service said it. */
  error: z.string().nullable(),
  refusedRecipients,
});
export type NotificationDelivery = z.infer<typeof notificationDeliverySchema>;

const none = z.strictObject({});
const params = z.strictObject({ id: idSchema });

/** The endpoints of notifications, for administrators of the whole console. */
const notificationsApi = {
  /** By name. */
  listNotificationChannels: {
    audit: null,
    method: "get",
    path: "/api/v1/notification-channels",
    params: none,
    query: none,
    body: none,
    answer: z.array(notificationChannelSchema),
  },
  createNotificationChannel: {
    audit: "notification-channel.create",
    method: "post",
    path: "/api/v1/notification-channels",
    params: none,
    query: none,
    body: writtenSchema,
    answer: notificationChannelSchema,
  },
  /** Its kind stays. Problem `notification-channel.unknown`. */
  changeNotificationChannel: {
    audit: "notification-channel.change",
    method: "put",
    path: "/api/v1/notification-channels/{id}",
    params,
    query: none,
    body: writtenSchema,
    answer: notificationChannelSchema,
  },
  /** With its deliveries; what waits is not sent any more. */
  removeNotificationChannel: {
    audit: "notification-channel.remove",
    method: "delete",
    path: "/api/v1/notification-channels/{id}",
    params,
    query: none,
    body: none,
    answer: none,
  },
  /** Sends a test message at once and answers what became of it. */
  testNotificationChannel: {
    audit: "notification-channel.test",
    method: "post",
    path: "/api/v1/notification-channels/{id}/tests",
    params,
    query: none,
    body: none,
    answer: z.strictObject({
      sent: z.boolean(),
      /** What the service answered, in short. */
      said: z.string(),
      refusedRecipients,
    }),
  },
  /** Newest first. */
  listNotificationDeliveries: {
    audit: null,
    method: "get",
    path: "/api/v1/notification-deliveries",
    params: none,
    query: z.strictObject({
      before: cursorSchema,
      limit: z.coerce.number().int().min(1).max(200).default(50),
    }),
    body: none,
    answer: z.array(notificationDeliverySchema),
  },
} as const;

/** Settings of the console, by environment variables. */
const notificationEnvironment = {
  /** Hosts that notifications may be sent to, by name or address. Empty: any host. */
  UNDERSTUDY_NOTIFICATION_HOSTS: nameListSchema.default([]),
} as const;
/** The same in the console's configuration. */
const notificationConfiguration = (known: { UNDERSTUDY_NOTIFICATION_HOSTS: string[] }) => ({
  notificationHosts: known.UNDERSTUDY_NOTIFICATION_HOSTS,
});

export const notificationProtocol = {
  api: notificationsApi,
  environment: notificationEnvironment,
  attention: { "channel-failing": "console-certificate" },
  settings: { notifications: "notifications" },
  configuration: notificationConfiguration,
} as const satisfies FeatureProtocol;
