import { setTimeout as pause } from "node:timers/promises";
import { MINUTE_MS } from "@/common/time-units";
import type { ReadKeptFrom, retentionApi } from "@/features/retention/protocol";
import { readRetention, writeDays } from "@/features/retention/server/limit-store";
import { countOld, deleteOld } from "@/features/retention/server/old-rows";
import { type FeatureParts, oncePerConsole } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import { repeat } from "@/server/repeat";
import type { Ending } from "@/server/shut-down";

/** The console is busiest after its start. */
const FIRST_AFTER_MS = 10 * MINUTE_MS;
const EVERY_MS = 60 * MINUTE_MS;
const BETWEEN_BATCHES_MS = 100;

/** `dueAt` is by the monotonic clock. `interrupted` ends the current run, whose limits may be outdated. */
const jobOf = oncePerConsole(() => ({ dueAt: performance.now() + FIRST_AFTER_MS, interrupted: false }));

export const retentionHandlers = (parts: FeatureParts): Pick<Handlers, keyof typeof retentionApi> => ({
  getRetention: () => readRetention(parts.database),
  previewRetention: async ({ body }) => ({ deleted: await countOld(parts.database, body.days, Date.now()) }),
  async changeRetention({ body }) {
    await writeDays(parts.database, body.days);
    Object.assign(jobOf(parts), { dueAt: 0, interrupted: true });
    return readRetention(parts.database);
  },
});

export const keptFrom =
  ({ database }: Pick<FeatureParts, "database">): ReadKeptFrom =>
  async () =>
    (await readRetention(database)).keptFrom;

/** Deletes old rows every hour, and after a change of the limits. */
export function startRetention(parts: FeatureParts): Ending[] {
  const job = jobOf(parts);
  const [name, end] = repeat("retention", MINUTE_MS / 2, parts, async () => {
    if (performance.now() < job.dueAt) return;
    Object.assign(job, { dueAt: performance.now() + EVERY_MS, interrupted: false });
    const deleted: Record<string, number> = {};
    for await (const { table, count } of deleteOld(parts.database, parts.data.history.days, Date.now())) {
      if (count > 0) {
        deleted[table] = (deleted[table] ?? 0) + count;
        await pause(BETWEEN_BATCHES_MS);
      }
      if (job.interrupted) break;
    }
    if (Object.keys(deleted).length > 0) parts.log.info({ deleted }, "old records deleted");
  });
  const interrupt = () => {
    job.interrupted = true;
    return end();
  };
  return [[name, interrupt]];
}
