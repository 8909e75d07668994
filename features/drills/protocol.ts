import { z } from "zod";
import { drillPackages } from "@/features/drills/protocol-faults";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import {
  cibIdSchema,
  idSchema,
  instantSchema,
  ipAddressSchema,
  nodeNameSchema,
  objectNameSchema,
  typedNameSchema,
} from "@/protocol/names";
import { operationEntry } from "@/protocol/operation-entry";
import { phraseSchema, problemSchema } from "@/protocol/problem";

/** Duration of a failure that is undone: long enough for the cluster to react. */
const lasting = { seconds: z.number().int().min(5).max(300) };
const onNode = { node: nodeNameSchema };
const ofService = { resource: cibIdSchema };

/** What is made to fail. A service fails where it runs at that time. */
export const drillFailureSchema = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("move"), group: cibIdSchema, ...onNode }),
  z.strictObject({ kind: z.literal("service-killed"), ...ofService }),
  z.strictObject({ kind: z.literal("service-hung"), ...ofService, ...lasting }),
  z.strictObject({ kind: z.literal("cable-pulled"), ...onNode, network: objectNameSchema, ...lasting }),
  z.strictObject({ kind: z.literal("partition"), ...onNode, ...lasting }),
  z.strictObject({ kind: z.literal("node-crash"), ...onNode }),
  /** `resource` is a replicated disk in these two. */
  z.strictObject({ kind: z.literal("replication-cut"), ...ofService, ...onNode, ...lasting }),
  z.strictObject({ kind: z.literal("disk-failed"), ...ofService, ...onNode, ...lasting }),
  /** The console disconnects from the cluster's agents. */
  z.strictObject({ kind: z.literal("console-off"), ...lasting }),
  /** The node's clock is set an hour ahead. Cluster time must correct it. */
  z.strictObject({ kind: z.literal("clock-changed"), ...onNode }),
]);
export type DrillFailure = z.infer<typeof drillFailureSchema>;
export type DrillKind = DrillFailure["kind"];

/** How far a drill sets a clock ahead: too far to be mistaken for normal drift. */
export const CLOCK_AHEAD_MINUTES = 60;
/** How long cluster time may take to correct the clock. Then the node corrects it itself. */
export const CLOCK_BACK_WITHIN_S = 300;

/** A service as clients reach it; the console's own machine is the client. */
export const drillProbeSchema = z.strictObject({
  group: cibIdSchema,
  address: ipAddressSchema,
  port: z.number().int().min(1).max(65535),
});
export type DrillProbe = z.infer<typeof drillProbeSchema>;

export const drillPlanSchema = z.strictObject({
  failure: drillFailureSchema,
  probes: z.array(drillProbeSchema).min(1).max(16),
  /** The limit: the longest total outage of a service with which the drill passes. */
  promisedMs: z.number().int().min(10).max(600_000),
});
export type DrillPlan = z.infer<typeof drillPlanSchema>;

/** Operations. */
const drillOperations = [
  /** Causes a failure, measures the outage of each service as a client, and waits until the cluster has recovered. */
  operationEntry({
    request: z.strictObject({
      id: idSchema,
      clusterId: idSchema,
      type: z.literal("drill.run"),
      plan: drillPlanSchema,
      /** The node's name where it is to crash or to be cut off. */
      confirmName: typedNameSchema.nullable().default(null),
      /** When it was due; null: a person asked for it now. */
      scheduledAt: instantSchema.nullable().default(null),
    }),
    cancellation: "drill",
    commands: "commands.none-drill",
  }),
] as const;

/** The node's name that must be typed as confirmation; null: none. */
export const nodeToConfirm = (failure: DrillFailure): string | null =>
  failure.kind === "node-crash" || failure.kind === "partition" ? failure.node : null;

/** A time in which a service did not answer, by the console's clock. */
export const drillGapSchema = z.strictObject({ from: instantSchema, to: instantSchema });

export const probeMeasureSchema = drillProbeSchema.extend({
  /** What the service answered with before: a page, or a connection alone. */
  speaks: z.enum(["http", "tcp"]),
  asked: z.number().int(),
  answered: z.number().int(),
  /** An answer that took longer counts as none, ms. */
  lateMs: z.number(),
  /** From the first request without an answer to the first with one again, ms, all such times together. */
  outageMs: z.number(),
  /** It answered at the end. */
  back: z.boolean(),
  /** Total time outside the outages in which the console's machine was suspended and sent no requests, ms. */
  blindMs: z.number(),
  /** The newest of very many. */
  gaps: z.array(drillGapSchema),
});
export type ProbeMeasure = z.infer<typeof probeMeasureSchema>;

/** Numbered writes to a group's disk throughout a drill. `present`: how many of the acknowledged ones; null: unreadable. */
const ledgerSchema = z.strictObject({
  resource: z.string(),
  acknowledged: z.number().int(),
  present: z.number().int().nullable(),
});
export type Ledger = z.infer<typeof ledgerSchema>;

export const drillMeasureSchema = z.strictObject({
  /** When the failure was made, when it was over, when all was as before; null: it was not. */
  failedAt: instantSchema.nullable(),
  undoneAt: instantSchema.nullable(),
  recoveredAt: instantSchema.nullable(),
  probes: z.array(probeMeasureSchema),
  /** Missing: the groups have no disks. */
  ledgers: z.array(ledgerSchema).optional(),
  /** Loss and time that the console expected of a node failure just before the drill. */
  expected: z.array(phraseSchema).optional(),
});
export type DrillMeasure = z.infer<typeof drillMeasureSchema>;

/** A drill as it was run; its steps are those of the operation with the same id. */
export const drillSchema = z.strictObject({
  id: idSchema,
  plan: drillPlanSchema,
  by: z.string(),
  /** It ran by itself, as it was scheduled. */
  scheduled: z.boolean(),
  startedAt: instantSchema,
  endedAt: instantSchema.nullable(),
  state: z.enum(["running", "ended", "refused", "broken-off"]),
  /** Why it was refused or broken off. */
  problem: problemSchema.nullable(),
  /** null: it did not come so far. */
  measure: drillMeasureSchema.nullable(),
});
export type Drill = z.infer<typeof drillSchema>;

/** Whether the measured outage is reliable: at most 0.1 s or a tenth of it may have gone unobserved. */
export const isTrustworthy = ({ blindMs, outageMs }: Pick<ProbeMeasure, "blindMs" | "outageMs">): boolean =>
  blindMs <= Math.max(100, outageMs / 10);

/** How a drill came out against its promise. */
export const drillVerdictSchema = z.enum([
  "running",
  "passed",
  "data-lost", // an acknowledged write is missing
  "exceeded", // a service was away for longer than promised
  "not-back", // a service does not answer, or the cluster is not as before
  "untrusted", // the console's machine stood still meanwhile, so that nobody knows whether the promise was kept
  "refused",
  "broken-off",
]);
export type DrillVerdict = z.infer<typeof drillVerdictSchema>;

export function verdictOf({ state, plan, measure }: Pick<Drill, "state" | "plan" | "measure">): DrillVerdict {
  if (state !== "ended") return state;
  if (!measure) return "broken-off";
  const { ledgers = [] } = measure;
  if (ledgers.some(({ acknowledged, present }) => present !== null && present < acknowledged))
    return "data-lost";
  if (ledgers.some(({ present }) => present === null)) return "not-back";
  if (measure.recoveredAt === null || measure.probes.some(({ back }) => !back)) return "not-back";
  // The unobserved time can account for at most this much of the outage.
  if (measure.probes.some(({ outageMs, blindMs }) => outageMs - blindMs > plan.promisedMs)) return "exceeded";
  const kept = measure.probes.every((each) => isTrustworthy(each) && each.outageMs <= plan.promisedMs);
  return kept ? "passed" : "untrusted";
}

/** Of all services the one that was away longest, ms; null: nothing was measured. */
export const worstOutage = ({ measure }: Pick<Drill, "measure">): number | null =>
  measure && measure.probes.length > 0 ? Math.max(...measure.probes.map(({ outageMs }) => outageMs)) : null;

/** Reasons against a drill, and notes about it. */
export const drillCheckSchema = z.strictObject({
  obstacles: z.array(phraseSchema),
  notes: z.array(phraseSchema),
});
export type DrillCheck = z.infer<typeof drillCheckSchema>;

export const drillEverySchema = z.enum(["once", "day", "week", "month"]);
export const drillScheduleSchema = z.strictObject({
  id: idSchema,
  plan: drillPlanSchema,
  by: z.string(),
  /** When it is due next. */
  at: instantSchema,
  every: drillEverySchema,
});
export type DrillSchedule = z.infer<typeof drillScheduleSchema>;

export const drillProtocol = {
  operations: drillOperations,
  packages: drillPackages,
} as const satisfies FeatureProtocol;
