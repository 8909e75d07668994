import { readFile } from "node:fs/promises";
import { z } from "zod";
import { ifMissing } from "@/common/if-missing";
import {
  type CopyRecord,
  type Engine,
  engineSchema,
  RECORDS_FOLDER,
} from "@/features/database-replication/protocol";

/** Without the password, which is in the same file. */
const settingsSchema = z.object({
  node: z.string(),
  nodes: z.record(z.string(), z.string()),
  network: z.string().nullish(),
});
export type StoredSettings = z.infer<typeof settingsSchema>;

const historySchema = z.object({
  generations: z.array(z.number()),
  wasPrimary: z.boolean(),
  isIncomplete: z.boolean().default(false),
  isInUse: z.boolean().default(false),
  currentAt: z.number().nullable().default(null),
  writtenAt: z.number().nullable().default(null),
  successors: z.array(z.string()).nullable().default(null),
});

const readJson = async (file: string): Promise<unknown> => JSON.parse(await readFile(file, "utf8"));

/** null: this node has no copy. */
export const readSettings = (engine: Engine, folder = RECORDS_FOLDER): Promise<StoredSettings | null> =>
  readJson(`${folder}/${engine}.json`).then(settingsSchema.parse, ifMissing(null));

/** What the resource agent keeps on disk, so it is known while the database is stopped. undefined: unreadable. */
export const readDatabaseRecords = (folder = RECORDS_FOLDER): Promise<CopyRecord[] | undefined> =>
  Promise.all(engineSchema.options.map((engine) => readRecord(engine, folder))).then(
    (records) => records.flatMap((record) => record ?? []),
    () => undefined,
  );

async function readRecord(engine: Engine, folder: string): Promise<CopyRecord | null> {
  const settings = await readSettings(engine, folder);
  if (!settings) return null;
  const { generations, isInUse, writtenAt, ...history } = historySchema.parse(
    await readJson(`${folder}/${engine}.history.json`),
  );
  return {
    ...history,
    engine,
    members: Object.keys(settings.nodes),
    generation: generations.at(-1) ?? null,
    writtenAt: isInUse ? null : writtenAt,
  };
}
