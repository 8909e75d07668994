import { realpath, stat, statfs } from "node:fs/promises";
import { withoutHanging } from "@/agent/disks/without-hanging";
import { readAllDisks } from "@/agent/host/disks";
import { ifMissing } from "@/common/if-missing";
import { bytesOf, ownDisks, readOwnFile, setupIn } from "@/features/storage/replicated-disks/agent/own-file";
import {
  fileBelow,
  listFileDevices,
  readLoop,
} from "@/features/storage/replicated-disks/agent/space/disk-files";
import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import { REFILL_RESERVE_BYTES } from "@/features/storage/replicated-disks/model/space-rules";
import type { DiskSpace } from "@/features/storage/replicated-disks/protocol-space";
import { pathsOf } from "@/protocol/device-names";

/** The unit of `st_blocks`. */
const BLOCK_BYTES = 512;

const resolve = (device: string) => realpath(device).catch(() => device);

async function stateOf(device: string, path: string): Promise<NonNullable<DiskSpace["file"]>["state"]> {
  const found = await stat(path).catch(ifMissing(null));
  if (!found || (await readLoop(device, "backing_file")).endsWith(" (deleted)")) return "missing";
  const holes = found.size - found.blocks * BLOCK_BYTES;
  if (holes <= 0) return "allocated";
  const { bavail, bsize } = await statfs(path);
  return bavail * bsize - holes >= REFILL_RESERVE_BYTES ? "holes" : "no-room";
}

/** The volumes and files that the console made on this server. */
export const readDiskSpaces = withoutHanging(async (): Promise<DiskSpace[]> => {
  const volumes = (await readAllDisks()).flatMap(pathsOf).filter((path) => spaceKindOf(path) === "volume");
  const users = new Map<string, string>();
  for (const drbd of await ownDisks())
    users.set(await resolve((await setupIn((await readOwnFile(drbd)) ?? "")).device), drbd);
  return Promise.all(
    [...new Set(volumes), ...(await listFileDevices())].map(async (device) => {
      const path = await fileBelow(device);
      return {
        device,
        bytes: await bytesOf(device),
        drbd: users.get(await resolve(device)) ?? null,
        ...(path && { file: { path, state: await stateOf(device, path) } }),
      };
    }),
  );
});
