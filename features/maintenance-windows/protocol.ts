import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { idSchema, instantSchema, textSchema } from "@/protocol/names";
import { pageQuery } from "@/protocol/page-query";

/** A forgotten window must not silence a cluster for long. */
export const LONGEST_WINDOW_MINUTES = 7 * 24 * 60;
export const REASON_MAX = 200;

const plan = {
  reason: textSchema.max(REASON_MAX).default(""),
  unmanaged: z.boolean().default(false).describe("the cluster is also in Pacemaker's maintenance mode"),
};
const maintenanceWindowSchema = z.strictObject({
  id: idSchema,
  from: instantSchema,
  to: instantSchema,
  ...plan,
  by: z.string(),
});
export type MaintenanceWindow = z.infer<typeof maintenanceWindowSchema>;

const windowRequestSchema = z.strictObject({
  from: instantSchema.max(253_000_000_000_000).nullable().default(null).describe("null: now"),
  minutes: z.number().int().min(1).max(LONGEST_WINDOW_MINUTES),
  ...plan,
});
export type WindowRequest = z.infer<typeof windowRequestSchema>;

/** For other features: windows of a cluster, the earliest first. */
export type WindowsOf = (clusterId: string) => readonly { from: number; to: number }[];

export const isOpen = ({ from, to }: { from: number; to: number }, now: number): boolean =>
  from <= now && now < to;

const path = "/api/v1/clusters/{id}/maintenance-windows";
const params = z.strictObject({ id: idSchema });
const none = z.strictObject({});

export const maintenanceWindowApi = {
  /** Past, current and planned windows, the latest first. Without `limit`, all that are kept. */
  listMaintenanceWindows: {
    audit: null,
    method: "get",
    path,
    params,
    query: pageQuery(idSchema),
    body: none,
    answer: z.array(maintenanceWindowSchema),
  },
  /** Problems `maintenance-window.overlaps`, `maintenance-window.too-many`. `unmanaged` is refused for tokens: it needs a person's rights later. */
  addMaintenanceWindow: {
    audit: "maintenance-window.add",
    method: "post",
    path,
    params,
    query: none,
    body: windowRequestSchema,
    answer: maintenanceWindowSchema,
  },
  /** Ends a current window now, or removes a planned one. A past one stays. Problem `maintenance-window.unknown`. */
  endMaintenanceWindow: {
    audit: "maintenance-window.end",
    method: "delete",
    path: "/api/v1/clusters/{id}/maintenance-windows/{window}",
    params: params.extend({ window: idSchema }),
    query: none,
    body: none,
    answer: none,
  },
} as const;

export const maintenanceWindowProtocol = {
  api: maintenanceWindowApi,
  attention: { "maintenance-window": "maintenance" },
  remedies: [z.strictObject({ do: z.literal("maintenance-windows") })],
} as const satisfies FeatureProtocol;
