import { statfs } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { databaseFolder } from "@/server/database/postgres-place";
import type { LiveState } from "@/server/live/live-state";
import type { Log } from "@/server/log";

/** Postgres stops if it cannot create the next file of its write-ahead log, which has 16 MB. */
const FULL_BELOW_BYTES = 64 * 1024 * 1024;
const LOOK_EVERY_MS = 5000;

/** Keeps `disk` of the live state, until the returned function is called. */
export function watchDiskSpace(dataDir: string, live: LiveState, log: Log): () => void {
  const look = async () => {
    const free = await Promise.all([dataDir, await databaseFolder(dataDir)].map(freeBytes));
    const disk = Math.min(...free) < FULL_BELOW_BYTES ? "full" : "ok";
    if (disk === live.current.disk) return;
    if (disk === "full") log.error({ dataDir }, "the disk with the console's data is full");
    else log.info({ dataDir }, "the disk with the console's data has space again");
    live.update((state) => ({ ...state, disk }));
  };
  const tried = () => void look().catch((error) => log.warn({ error }, "the free disk space is not known"));
  tried();
  const timer = setInterval(tried, LOOK_EVERY_MS);
  return () => clearInterval(timer);
}

/** Infinite for a directory that does not exist, such as the embedded database's with DATABASE_URL. */
async function freeBytes(folder: string): Promise<number> {
  const found = await statfs(folder).catch(ifMissing(null));
  return found ? found.bavail * found.bsize : Number.POSITIVE_INFINITY;
}
