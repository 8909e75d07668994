import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "@/common/if-missing";

const FILE = "restored-at";

export const noteRestore = (dataDir: string): Promise<void> =>
  writeFile(join(dataDir, FILE), `${Date.now()}`, { mode: 0o600 });

/** When this data directory was restored from a backup; 0: never. */
export const restoredAt = async (dataDir: string): Promise<number> =>
  Number(await readFile(join(dataDir, FILE), "utf8").catch(ifMissing(0)));
