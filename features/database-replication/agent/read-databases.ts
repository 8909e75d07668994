import { readFile } from "node:fs/promises";
import { type CopyReport, copyReportSchema, engineSchema } from "@/features/database-replication/protocol";

/** Monitors run every few seconds, except in maintenance. */
const STALE_MS = 20_000;

/** The recent reports of the resource agent; undefined: there are none. */
export async function readDatabases(): Promise<CopyReport[] | undefined> {
  const reports = await Promise.all(
    engineSchema.options.map((engine) =>
      readFile(`/run/understudy-databases/${engine}.json`, "utf8")
        .then((text) => [copyReportSchema.parse(JSON.parse(text))])
        .catch(() => []),
    ),
  );
  const recent = reports.flat().filter(({ at }) => Date.now() - at < STALE_MS);
  return recent.length > 0 ? recent : undefined;
}
