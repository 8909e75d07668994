import { z } from "zod";
import type { FeatureProtocol } from "@/protocol/feature-protocol";
import { instantSchema } from "@/protocol/names";

/** History whose age limit an owner sets. */
export const retentionKinds = ["events", "operations", "revisions", "availability"] as const;
export type RetentionKind = (typeof retentionKinds)[number];

/** Incidents and drills are shown for 90 days, and metrics have the availability of 365. */
export const fewestDays = { events: 90, operations: 90, revisions: 90, availability: 366 } as const;
export const MOST_DAYS = 36_500;
/** Of new consoles. */
export const defaultDays = { events: 730, operations: 730, revisions: 730, availability: 1825 } as const;

const byKind = <Schema extends z.ZodType>(of: (kind: RetentionKind) => Schema) =>
  z.strictObject({
    events: of("events"),
    operations: of("operations"),
    revisions: of("revisions"),
    availability: of("availability"),
  });

const daysSchema = byKind((kind) =>
  z.number().int().min(fewestDays[kind]).max(MOST_DAYS).nullable().describe("days; null: no limit"),
);
export type RetentionDays = z.infer<typeof daysSchema>;

const retentionSchema = z.strictObject({
  days: daysSchema,
  keptFrom: byKind(() =>
    instantSchema.nullable().describe("older records may have been deleted; null: none was"),
  ),
});
export type Retention = z.infer<typeof retentionSchema>;

/** For other features, which must say so where their figures lack deleted records. */
export type ReadKeptFrom = () => Promise<Retention["keptFrom"]>;

const none = z.strictObject({});

export const retentionApi = {
  /** How long history is kept. */
  getRetention: {
    audit: null,
    method: "get",
    path: "/api/v1/retention",
    params: none,
    query: none,
    body: none,
    answer: retentionSchema,
  },
  /** How many records these limits would delete now. Changes nothing. */
  previewRetention: {
    audit: null,
    method: "post",
    path: "/api/v1/retention-previews",
    params: none,
    query: none,
    body: z.strictObject({ days: daysSchema }),
    answer: z.strictObject({ deleted: byKind(() => z.number().int()) }),
  },
  /** Deletion begins within a minute, and cannot be undone. */
  changeRetention: {
    inPerson: true,
    audit: "retention.change",
    method: "put",
    path: "/api/v1/retention",
    params: none,
    query: none,
    body: z.strictObject({ days: daysSchema }),
    answer: retentionSchema,
  },
} as const;

export const retentionProtocol = {
  api: retentionApi,
} as const satisfies FeatureProtocol;
