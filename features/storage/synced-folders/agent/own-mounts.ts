import { keptWhileSame } from "@/agent/host/kept";
import { askSelf } from "@/features/storage/synced-folders/agent/node-requests";
import { CIB_FILE, placesOf } from "@/features/storage/synced-folders/agent/places";
import type { Folder } from "@/features/storage/synced-folders/compiler/folders";
import { type Mounts, mountsSchema } from "@/features/storage/synced-folders/protocol-safety";

const readers = new Map<string, () => Promise<Mounts>>();

/** Uncached: another disk can get the same device name and line in mountinfo. */
export const inspectMounts = async (folder: Folder): Promise<Mounts> =>
  mountsSchema.parse(await askSelf(folder, "inspect"));

/** How this node's file systems differ from those that the folder is tied to. */
export function readMounts(folder: Folder): Promise<Mounts> {
  const files = ["/proc/self/mountinfo", "/etc/fstab", CIB_FILE, placesOf(folder.id).fileSystems];
  const read = readers.get(folder.id) ?? keptWhileSame(files, () => inspectMounts(folder));
  readers.set(folder.id, read);
  return read();
}
