import { existsSync } from "node:fs";
import { readFile, rm, stat } from "node:fs/promises";
import { ifMissing } from "@/agent/if-missing";
import { log } from "@/agent/log";
import { barStandbys } from "@/features/synced-folders/agent/bar-standbys";
import { changePlacement, readStoredFolders } from "@/features/synced-folders/agent/cib-folders";
import { forget, knownFolders } from "@/features/synced-folders/agent/folder-keys";
import { CIB_FILE, placesOf } from "@/features/synced-folders/agent/places";

const SWEEP_EVERY_MS = 10_000;
/** A set-up makes the keys before the resource, and never takes this long. */
const SET_UP_MAX_MS = 3600_000;

/** The console does not see everything: other tools can delete or rename a resource, also while the console is off. */
export async function sweepFolders(): Promise<void> {
  const sweep = async () => {
    await forgetDeleted().catch((err) => log.warn({ err }, "cannot delete a folder's keys"));
    // This fails while Pacemaker is stopped here.
    await repairPlacements().catch((err) => log.debug({ err }, "cannot repair a folder's placement"));
    await barStandbys().catch((err) => log.warn({ err }, "cannot read the folders"));
  };
  setInterval(sweep, SWEEP_EVERY_MS).unref();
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
  const { folders, placements } = await readStoredFolders();
  for (const [id, { group }] of placements)
    if (folders.find((each) => each.id === id)?.group !== group) await changePlacement(id, (same) => same);
}
