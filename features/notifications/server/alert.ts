import { z } from "zod";
import { DAY_MS } from "@/common/time-units";
import { notificationKindSchema } from "@/features/notifications/protocol";
import { attentionLevelSchema } from "@/protocol/attention-level";
import { idSchema, instantSchema } from "@/protocol/names";
import { phraseSchema } from "@/protocol/problem";

/** The part of an incident (protocol/history.ts) that messages use. */
export const notifiedIncidentSchema = z.object({
  id: z.number(),
  kind: z.enum(["node", "resource"]),
  subject: z.string(),
  node: z.string().nullable(),
  /** The node lost it, and the groups left. */
  network: z.string().nullable(),
  /** The person who chose Fence Node. */
  fencedBy: z.string().optional(),
  begin: instantSchema,
  rejoinedAt: instantSchema.nullable(),
  groups: z.array(
    z.object({
      name: z.string(),
      from: z.string().nullable(),
      to: z.string().nullable(),
      outageMs: z.number().nullable(),
      waited: z.literal(true).optional(),
    }),
  ),
});
export type NotifiedIncident = z.infer<typeof notifiedIncidentSchema>;

/** A failure or risk, with one message at its beginning and one at its end. */
export const alertSchema = z.object({
  id: idSchema,
  clusterId: idSchema,
  kind: notificationKindSchema,
  level: attentionLevelSchema,
  /** What it is about. Alerts with the same topic soon after each other are counted. */
  topic: z.string(),
  begin: instantSchema,
  refusedAt: instantSchema,
  /** What is wrong, for alerts from the attention list. */
  phrases: z.array(phraseSchema),
  /** Why, as far as it is known. */
  causes: z.array(phraseSchema),
  /** Ids of the attention items it is about. */
  items: z.array(z.string()),
  /** The groups that it concerns. Of an outage: those that are down. */
  groups: z.array(z.string()),
  /** Of an outage: when groups came back while others were still down. */
  servedAt: z.record(z.string(), instantSchema).optional(),
  /** Other nodes whose agent was silent when it began. Its end needs the reports of all the rest. */
  silentNodes: z.array(z.string()).optional(),
  /** Ids of items that came with it: they get no alert of their own while they last. */
  risks: z.array(z.string()),
  incidents: z.array(notifiedIncidentSchema),
  /** How often it happened in a row. */
  count: z.number().int(),
  /** It recurs: one message, then it is only counted until it has been quiet for some time. */
  flapping: z.boolean(),
  last: instantSchema,
  endedAt: instantSchema.nullable(),
});
export type Alert = z.infer<typeof alertSchema>;

/** Incidents and drills of the last day are compared with the alerts, so that none is reported twice. */
const REMEMBERED_MS = 2 * DAY_MS;

/** Whether later conclusions can depend on this alert. */
export const isStillNeeded = ({ endedAt, risks }: Pick<Alert, "endedAt" | "risks">, now: number): boolean =>
  endedAt === null || risks.length > 0 || now - endedAt < REMEMBERED_MS;

/** A message to send about an alert. `again`: it recurs. */
export interface Telling {
  alert: Alert;
  part: "begin" | "again" | "end";
  /** When it happened. */
  at: number;
  /** What is still wrong at the end. */
  remaining: z.infer<typeof phraseSchema>[];
  /** At the end of a node's failure: the groups that can fail over again. */
  standby: string[];
  /** At the end of an outage: when each group came back; null: it was taken offline or deleted instead. */
  servingSince?: Record<string, number | null>;
}
