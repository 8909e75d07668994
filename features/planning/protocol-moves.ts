import { z } from "zod";
import { cibIdSchema, idSchema, instantSchema, nodeNameSchema } from "@/protocol/names";
import { phraseSchema } from "@/protocol/problem";

/** A move that was meant for the night must not interrupt the service in the morning. */
export const LATE_MINUTES = 15;

const moveRequestSchema = z.strictObject({
  group: cibIdSchema,
  node: nodeNameSchema,
  at: instantSchema.max(253_000_000_000_000),
});
export type MoveRequest = z.infer<typeof moveRequestSchema>;

export const scheduledMoveSchema = moveRequestSchema.extend({
  id: idSchema.describe("also the id of its operation"),
  by: z.string(),
  state: z.enum(["planned", "started", "succeeded", "failed", "skipped"]),
  problem: phraseSchema.nullable().describe("why it failed, was skipped, or cannot run as planned"),
});
export type ScheduledMove = z.infer<typeof scheduledMoveSchema>;

const path = "/api/v1/clusters/{id}/scheduled-moves";
const params = z.strictObject({ id: idSchema });
const none = z.strictObject({});

export const scheduledMoveApi = {
  /** Planned moves, and those of the last 30 days; the earliest first. */
  listScheduledMoves: {
    audit: null,
    method: "get",
    path,
    params,
    query: none,
    body: none,
    answer: z.array(scheduledMoveSchema),
  },
  /** It runs with the rights that the person has at that time. */
  scheduleMove: {
    inPerson: true,
    audit: "scheduled-move.add",
    method: "post",
    path,
    params,
    query: none,
    body: moveRequestSchema,
    answer: z.strictObject({ id: idSchema }),
  },
  /** Cancels a planned move, or removes an ended one from the list. Problem `scheduled-move.unknown`. */
  removeScheduledMove: {
    audit: "scheduled-move.remove",
    method: "delete",
    path: "/api/v1/clusters/{id}/scheduled-moves/{move}",
    params: params.extend({ move: idSchema }),
    query: none,
    body: none,
    answer: none,
  },
} as const;
export const scheduledMoveAttention = { "scheduled-move": "drift" } as const;
export const scheduledMoveRemedies = [z.strictObject({ do: z.literal("scheduled-moves") })] as const;
