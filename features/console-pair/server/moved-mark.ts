import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "@/common/if-missing";
import type { FeatureParts } from "@/server/feature-parts";
import type { Ending } from "@/server/shut-down";
import { StartFault } from "@/server/start/start-fault";

const markIn = (dataDir: string) => join(dataDir, "moved-to");

export const markAsMoved = (dataDir: string, url: string): Promise<void> =>
  writeFile(markIn(dataDir), url, { mode: 0o600, flush: true });

/** A console that has moved would report every server as lost, and replace good backups with old data. */
export async function refuseMovedConsole({ data }: Pick<FeatureParts, "data">): Promise<Ending[]> {
  const mark = markIn(data.dataDir);
  const url = await readFile(mark, "utf8").catch(ifMissing(null));
  if (url === null) return [];
  throw new StartFault(
    `This console has moved to ${url}. If it never started there, delete ${mark} and start it here again.`,
  );
}
