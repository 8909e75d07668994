import { randomUUID } from "node:crypto";
import { createReadStream, existsSync, openAsBlob } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import type { S3mini } from "s3mini";
import type { BackupPlaceOf } from "@/features/backups/protocol-places";
import type { Place, PlaceSettings } from "@/features/backups/server/places/place";
import { s3Client } from "@/features/backups/server/places/s3-client";
import { storeFault } from "@/features/backups/server/places/s3-fault";
import { phrase } from "@/protocol/phrase";
import { digestOf } from "@/server/backup/digest";
import { Refusal } from "@/server/backup/refusal";

/**
 * An S3-compatible store. A backup is written to the data directory first, then sent in parts. It appears in the store when it
 * is complete. The local file stays until the store's copy was compared with it.
 */
export function s3Place(place: BackupPlaceOf<"s3">, secretKey: string, settings: PlaceSettings): Place {
  const { endpoint, folder } = place;
  const waiting = join(settings.dataDir, "backups-to-send");
  const keyOf = (name: string) => (folder ? `${folder}/${name}` : name);
  const explained = async <T>(work: (store: S3mini) => Promise<T>, signal?: AbortSignal): Promise<T> =>
    work(s3Client(place, secretKey, settings, signal)).catch((thrown) => {
      throw storeFault(thrown, place);
    });
  /** Deletes an object that differs, so that nobody relies on it. */
  const compare = async (store: S3mini, key: string, sent: () => Readable): Promise<void> => {
    const stored = (await store.getObjectResponse(key))?.body;
    if (stored && (await digestOf(stored as never)) === (await digestOf(sent()))) return;
    await store.deleteObject(key).catch(() => undefined);
    throw new Refusal(phrase("backup.store-differs", { endpoint }));
  };
  return {
    check: () =>
      explained(async (store) => {
        const key = keyOf(`understudy-test-${randomUUID()}`);
        await store.putObject(key, "test");
        await compare(store, key, () => Readable.from("test")).finally(() => store.deleteObject(key));
      }),
    async store(name, write, signal) {
      await mkdir(waiting, { recursive: true, mode: 0o700 });
      const file = join(waiting, name);
      try {
        const size = await write(file);
        const data = await openAsBlob(file);
        await explained(async (store) => {
          await store.putAnyObject(keyOf(name), data);
          await compare(store, keyOf(name), () => createReadStream(file));
        }, signal);
        return size;
      } finally {
        await rm(file, { force: true });
      }
    },
    recover: (name) =>
      explained(async (store) => {
        const key = keyOf(name);
        if (!(await store.objectExists(key))) return null;
        // Without the local file, it was compared already, or this console was restored from it.
        const file = join(waiting, name);
        if (existsSync(file)) await compare(store, key, () => createReadStream(file));
        return store.getContentLength(key);
      }).finally(() => rm(waiting, { recursive: true, force: true })),
    read: (name) => explained(async (store) => (await store.getObjectResponse(keyOf(name)))?.body ?? null),
    remove: (name) =>
      explained(async (store) => {
        await store.deleteObject(keyOf(name));
      }),
  };
}
