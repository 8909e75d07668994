import { z } from "zod";

/** The files that were changed last on one copy of a disk. */
export const newestFilesSchema = z.strictObject({
  /** The newest first; null: they cannot be read. */
  lastChanged: z.array(z.strictObject({ path: z.string(), at: z.number() })).nullable(),
  /** The search ended before it had seen all files. */
  isPartial: z.boolean(),
});
export type NewestFiles = z.infer<typeof newestFilesSchema>;

/** null: unknown. The part of a disk that was not searched may have a later write. */
export const lastWriteOf = (files: NewestFiles | null | undefined): number | null =>
  files?.isPartial ? null : (files?.lastChanged?.[0]?.at ?? null);
