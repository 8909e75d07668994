import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import {
  cibIdSchema,
  idSchema,
  instantSchema,
  ipAddressSchema,
  nameListSchema,
  subnetSchema,
} from "@/protocol/names";
import { timeZoneSchema } from "@/protocol/time-zone";

/** How the console asks a group's service. */
export const serviceCheckSchema = z.strictObject({
  enabled: z.boolean(),
  address: ipAddressSchema.describe("one of the group's addresses"),
  port: z.number().int().min(1).max(65535),
  path: z
    .string()
    .regex(/^\/[!-~]{0,499}$/, { error: "url-path.invalid" })
    .nullable()
    .describe("of an HTTP request; null: only a TCP connection"),
  everySeconds: z.number().int().min(1).max(60),
});
export type ServiceCheck = z.infer<typeof serviceCheckSchema>;

const checkStatusSchema = z.enum([
  "up",
  "down",
  "unknown", // no recent result
  "not-reached", // it has never answered this check, so the check may be wrong
  "off",
  "no-port",
  "no-address",
  "not-allowed", // outside UNDERSTUDY_CHECK_NETWORKS, or by default outside the cluster's subnets
  "removed", // the group was deleted or renamed
]);
export type CheckStatus = z.infer<typeof checkStatusSchema>;

/** A year, month or day: `2026`, `2026-12`, `2026-12-25`. */
const periodSchema = z
  .string()
  .refine(isPeriod, { error: "period.invalid" })
  .describe("2026, 2026-12 or 2026-12-25");

function isPeriod(text: string): boolean {
  return /^2\d{3}(-\d\d){0,2}$/.test(text) && (new Date(text).toJSON() ?? "").startsWith(text);
}

const intervalSchema = z.strictObject({ from: instantSchema, to: instantSchema });
export type Interval = z.infer<typeof intervalSchema>;

/** Every millisecond of a period until now is in exactly one of these. */
const tallySchema = z.strictObject({
  upMs: z.number(),
  downMs: z.number(),
  maintenanceMs: z.number(),
  gapMs: z.number().describe("not measured"),
});
export type Tally = z.infer<typeof tallySchema>;

/** From 0 to 1; null: nothing was measured. */
export const ratioOf = ({ upMs, downMs }: Tally): number | null =>
  upMs + downMs === 0 ? null : upMs / (upMs + downMs);

/** Outages and gaps that an answer lists for each service. The figures include all. */
export const MOST_LISTED = 500;

const serviceAvailabilitySchema = z.strictObject({
  group: z.string(),
  check: serviceCheckSchema.nullable(),
  status: checkStatusSchema,
  total: tallySchema,
  parts: z.array(tallySchema.extend({ period: z.string() })).describe("months of a year, or days of a month"),
  /** Newest first. `countedMs`: its part outside maintenance. */
  outages: z.array(
    intervalSchema.extend({
      countedMs: z.number(),
      incident: z.number().int().nullable(),
      operation: idSchema.optional().describe("it ran when an outage without an incident began"),
      exactMs: z
        .number()
        .optional()
        .describe("its length as that incident or operation timed it, more exactly than the checks"),
    }),
  ),
  outageCount: z.number().int(),
  gaps: z.array(intervalSchema),
  gapCount: z.number().int(),
});
export type ServiceAvailability = z.infer<typeof serviceAvailabilitySchema>;

const availabilitySchema = z.strictObject({
  at: instantSchema,
  period: z.string(),
  timeZone: z.string(),
  maintenance: z.array(intervalSchema),
  services: z.array(serviceAvailabilitySchema),
  /** Retention has deleted records before these times; null: none of this period. */
  deleted: z.strictObject({
    measurementsBefore: instantSchema.nullable().describe("earlier time counts as not measured"),
    eventsBefore: instantSchema.nullable().describe("earlier outages may lack their incident"),
  }),
});
export type Availability = z.infer<typeof availabilitySchema>;

/** For metrics: whether each service of a cluster answers now, and its availability by rolling period. null: unknown. */
export type ReadServiceFigures = (
  clusterId: string,
) => Promise<{ group: string; isUp: boolean | null; ratios: Record<string, number | null> }[]>;

const params = z.strictObject({ id: idSchema });
const none = z.strictObject({});

export const availabilityApi = {
  /** The availability of every service in a year, month or day; by default in the current month. */
  getAvailability: {
    audit: null,
    method: "get",
    path: "/api/v1/clusters/{id}/availability",
    params,
    body: none,
    query: z.strictObject({ period: periodSchema.optional(), timeZone: timeZoneSchema.default("UTC") }),
    answer: availabilitySchema,
  },
  /** Changes how a group's service is asked. */
  setServiceCheck: {
    audit: "service-check.change",
    method: "put",
    path: "/api/v1/clusters/{id}/groups/{name}/service-check",
    params: params.extend({ name: cibIdSchema }),
    query: none,
    body: serviceCheckSchema,
    answer: none,
  },
} as const;

const availabilityEnvironment = {
  /** Subnets in which services may be asked, or `none`. Empty: those of the service's cluster. */
  UNDERSTUDY_CHECK_NETWORKS: nameListSchema
    .refine((list) => list.join() === "none" || list.every((each) => subnetSchema.safeParse(each).success), {
      error: "must be subnets such as 192.0.2.0/24, separated by commas, or none",
    })
    .default([]),
} as const;

const availabilityConfiguration = (known: { UNDERSTUDY_CHECK_NETWORKS: string[] }) => ({
  checkNetworks: known.UNDERSTUDY_CHECK_NETWORKS,
});

export const availabilityProtocol = {
  api: availabilityApi,
  environment: availabilityEnvironment,
  attention: { "cluster-silent": "cluster-stopped", "service-silent": "group-partial" },
  remedies: [z.strictObject({ do: z.literal("availability") })],
  configuration: availabilityConfiguration,
} as const satisfies FeatureProtocol;
