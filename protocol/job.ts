import { z } from "zod";
import { DAY_MS } from "@/common/time-units";
import { idSchema, instantSchema } from "@/protocol/names";
import { problemSchema } from "@/protocol/problem";

/** After a longer interruption, people may have repaired things by hand, so nothing continues unasked. */
export const RESUMED_WITHIN_MS = DAY_MS;

/** Bytes. A total of null is unknown. */
export const jobProgressSchema = z.strictObject({
  done: z.number().min(0),
  total: z.number().min(0).nullable(),
});
export type JobProgress = z.infer<typeof jobProgressSchema>;

/** What a running step shows of its job. */
export const stepProgressSchema = z.strictObject({
  bytes: jobProgressSchema.nullable(),
  secondsLeft: z.number().nullable(),
  /** Since when the node has not answered. */
  silentSince: instantSchema.nullable(),
});
export type StepProgress = z.infer<typeof stepProgressSchema>;

export const jobStateSchema = z.discriminatedUnion("state", [
  z.strictObject({ state: z.literal("unknown") }),
  z.strictObject({ state: z.literal("running"), progress: jobProgressSchema.nullable() }),
  z.strictObject({ state: z.literal("succeeded"), result: z.unknown() }),
  z.strictObject({ state: z.literal("failed"), problem: problemSchema }),
]);
export type JobState = z.infer<typeof jobStateSchema>;

/** A job is a task that runs in a systemd unit of its own, without a deadline (docs/internals/jobs.md). */
export const jobTasks = {
  /** `input`: the task's input as JSON. Does nothing if the id is known. */
  "job.start": {
    input: z.strictObject({
      id: idSchema,
      type: z.string().regex(/^[a-z][a-z.-]{1,60}$/),
      input: z.string().max(500_000),
    }),
    result: z.strictObject({}),
  },
  /** Answers when the job ends, or after a moment. Starts an interrupted job again. An unknown one can no longer start. */
  "job.follow": {
    isParallel: true,
    isResultKept: false,
    input: z.strictObject({ id: idSchema, cancel: z.boolean() }),
    result: jobStateSchema,
  },
} as const;
