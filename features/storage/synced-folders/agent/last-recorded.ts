import { readdir, stat } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { placesOf } from "@/features/storage/synced-folders/agent/places";

/** When Unison last recorded what this node has in common with another, or that record was last found to hold; null: never. */
export async function lastRecordedAt(id: string): Promise<number | null> {
  const { records, equal } = placesOf(id);
  const archives = (await readdir(records)).filter((name) => /^ar[0-9a-f]{32}$/.test(name));
  if (archives.length === 0) return null;
  const files = [equal, ...archives.map((name) => `${records}/${name}`)];
  const found = await Promise.all(files.map((file) => stat(file).catch(ifMissing(null))));
  const times = found.flatMap((each) => each?.mtimeMs ?? []);
  return times.length > 0 ? Math.floor(Math.max(...times)) : null;
}
