import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { z } from "zod";
import type { ProcessSource } from "@/agent/process-watch/process-source";
import type { WatchedResource } from "@/agent/process-watch/watched-resources";
import { engineSchema, RECORDS_FOLDER } from "@/features/database-replication/protocol";

const settingsSchema = z.object({ data: z.string(), pidFile: z.string().default("postmaster.pid") });

/** The PID file of a replicated database. Its resource has no parameter for it, because the nodes' folders may differ. */
export async function databaseSource({ parameters }: WatchedResource): Promise<ProcessSource | null> {
  try {
    const engine = engineSchema.parse(parameters.get("engine"));
    const { data, pidFile } = settingsSchema.parse(
      JSON.parse(await readFile(`${RECORDS_FOLDER}/${engine}.json`, "utf8")),
    );
    return { pidFile: resolve(data, pidFile) };
  } catch {
    // This node has no copy.
    return null;
  }
}
