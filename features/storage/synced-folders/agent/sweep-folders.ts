import { existsSync } from "node:fs";
import { readFile, rm, stat } from "node:fs/promises";
import { log } from "@/agent/log";
import { ifMissing } from "@/common/if-missing";
import { HOUR_MS } from "@/common/time-units";
import { barSelf } from "@/features/storage/synced-folders/agent/bar-self";
import { barStandbys } from "@/features/storage/synced-folders/agent/bar-standbys";
import { changePlacement, readStoredFolders } from "@/features/storage/synced-folders/agent/cib-folders";
import { forget, knownFolders } from "@/features/storage/synced-folders/agent/folder-keys";
import { askSelf } from "@/features/storage/synced-folders/agent/node-requests";
import { CIB_FILE, placesOf } from "@/features/storage/synced-folders/agent/places";
import type { Folder } from "@/features/storage/synced-folders/compiler/folders";

const SWEEP_EVERY_MS = 10_000;
/** A set-up makes the keys before the resource, and never takes this long. */
const SET_UP_MAX_MS = HOUR_MS;

const TIDY_EVERY_MS = HOUR_MS;

/** Work that a silent disk can hold up for many sweeps. */
const running = new Set<string>();
const tidied = new Map<string, string>();

/** The console does not see everything: other tools can delete or rename a resource, also while the console is off. */
export async function sweepFolders(): Promise<void> {
  const sweep = async () => {
    await forgetDeleted().catch((err) => log.warn({ err }, "cannot delete a folder's keys"));
    // This fails while Pacemaker is stopped here.
    await repairPlacements().catch((err) => log.debug({ err }, "cannot repair a folder's placement"));
    await tendCopies().catch((err) => log.warn({ err }, "cannot read the folders"));
    await barStandbys().catch((err) => log.warn({ err }, "cannot read the folders"));
  };
  setInterval(sweep, SWEEP_EVERY_MS).unref();
}

async function tendCopies(): Promise<void> {
  for (const folder of (await readStoredFolders()).folders) {
    const { id } = folder;
    if (!existsSync(placesOf(id).records)) continue;
    // This fails while Pacemaker is stopped here.
    startOnce(`bar ${id}`, () =>
      barSelf(id).catch((err) => log.debug({ err }, "cannot check a folder's file systems")),
    );
    startOnce(`tidy ${id}`, () =>
      tidy(folder).catch((err) => log.warn({ err }, "cannot remove a folder's old files")),
    );
  }
}

function startOnce(name: string, work: () => Promise<void>): void {
  if (running.has(name)) return;
  running.add(name);
  void work().finally(() => running.delete(name));
}

/** Every hour, and when the limits change. */
async function tidy(folder: Folder): Promise<void> {
  const { keepDays, keepMib } = folder.settings;
  const stamp = [Math.floor(performance.now() / TIDY_EVERY_MS), keepDays, keepMib].join();
  if (tidied.get(folder.id) === stamp) return;
  tidied.set(folder.id, stamp);
  await askSelf(folder, "tidy");
}

async function forgetDeleted(): Promise<void> {
  for (const id of await knownFolders()) {
    const { settingUp, runtime } = placesOf(id);
    const cib = await readFile(CIB_FILE, "utf8").catch(ifMissing(""));
    const begun = (await stat(settingUp).catch(ifMissing(null)))?.mtimeMs ?? 0;
    if (cib.includes(`"${id}"`)) await rm(settingUp, { force: true });
    else if (cib.includes("</cib>") && Date.now() - begun > SET_UP_MAX_MS && !existsSync(runtime))
      await forget(id);
  }
}

/** Those whose folder was deleted, or whose group has another name now. */
async function repairPlacements(): Promise<void> {
  const { folders, placements, mountBars } = await readStoredFolders();
  const placed = [...placements].map(([id, { group }]) => [id, group] as const);
  for (const [id, group] of [...placed, ...mountBars])
    if (folders.find((each) => each.id === id)?.group !== group) await changePlacement(id, (same) => same);
}
