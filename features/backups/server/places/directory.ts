import { randomUUID } from "node:crypto";
import { open, realpath, rm, stat, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { Readable } from "node:stream";
import { ifMissing } from "@/common/if-missing";
import type { Place } from "@/features/backups/server/places/place";
import { phrase } from "@/protocol/phrase";
import { Refusal } from "@/server/backup/refusal";
import { removeAbandoned, writeFault } from "@/server/backup/write-backup";

/** A directory of the console's machine, which may be a network file system. It is never created: it may be a missing mount. */
export const directoryPlace = (directory: string, dataDir: string): Place => ({
  async check() {
    try {
      if (isInside(await realpath(directory), await realpath(dataDir)))
        throw new Refusal(phrase("backup.inside-data", { directory }));
      const file = join(directory, `.understudy-${randomUUID()}`);
      await writeFile(file, "test", { flag: "wx", mode: 0o600, flush: true }).finally(() =>
        rm(file, { force: true }),
      );
    } catch (thrown) {
      throw writeFault(thrown, directory);
    }
  },
  store: (name, write) => write(join(directory, name)),
  async recover(name) {
    const file = join(directory, name);
    await removeAbandoned(file);
    return (await stat(file).catch(() => null))?.size ?? null;
  },
  async read(name) {
    const file = await open(join(directory, name)).catch(ifMissing(null));
    return file && (Readable.toWeb(file.createReadStream()) as ReadableStream<Uint8Array>);
  },
  remove: (name) => rm(join(directory, name), { force: true }),
});

const isInside = (path: string, folder: string) => !relative(folder, path).startsWith("..");
