import { readdir, readFile, stat } from "node:fs/promises";
import { type ServerReport, serverReportSchema } from "@/features/load-balancing/protocol";

const FOLDER = "/run/understudy-farms";
const STALE_MS = 5000;

async function readRecent(file: string): Promise<ServerReport[]> {
  if (Date.now() - (await stat(file)).mtimeMs > STALE_MS) return [];
  return [serverReportSchema.parse(JSON.parse(await readFile(file, "utf8")))];
}

/** The recent reports of the farms' processes; undefined: no farm runs here. */
export async function readFarms(): Promise<ServerReport[] | undefined> {
  const names = await readdir(FOLDER).catch(() => []);
  const reports = await Promise.all(
    names.map((name) => readRecent(`${FOLDER}/${name}/report.json`).catch(() => [])),
  );
  return names.length > 0 ? reports.flat() : undefined;
}
