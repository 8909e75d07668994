import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { runCommand } from "@/agent/run-command";
import { whileLocked } from "@/agent/while-locked";
import { ownersOf } from "@/features/storage/synced-folders/agent/bar-standbys";
import { causeOf } from "@/features/storage/synced-folders/agent/cause-of";
import {
  changePlacement,
  readStoredFolders,
  requireStoredFolder,
} from "@/features/storage/synced-folders/agent/cib-folders";
import { readMounts } from "@/features/storage/synced-folders/agent/own-mounts";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import type { Folder } from "@/features/storage/synced-folders/compiler/folders";
import { mountBarOf } from "@/features/storage/synced-folders/compiler/placement";
import { lacksCopy } from "@/features/storage/synced-folders/model/lacks-copy";
import type { Mounts } from "@/features/storage/synced-folders/protocol-safety";

/** For the server's report, which must not wait for a disk. */
export const lastMounts = new Map<string, Mounts>();

const SWEEP_SECONDS = 30;
const PROBE_SECONDS = 10;
/** A program cannot be killed while its disk is silent, so no second one is started. */
const readings = new Map<string, Promise<Mounts>>();

/** File systems that cannot be read are not known to be the right ones (L3). */
function readWithin(folder: Folder, seconds: number): Promise<Mounts> {
  const failed = (failure: string): Mounts => ({
    changes: [],
    digest: "00000000",
    isUnproven: false,
    failure,
  });
  const reading =
    readings.get(folder.id) ??
    readMounts(folder)
      .catch((thrown) => failed(causeOf(thrown)))
      .finally(() => readings.delete(folder.id));
  readings.set(folder.id, reading);
  return Promise.race([
    reading,
    pause(seconds * 1000, failed(`no answer within ${seconds} s`), { ref: false }),
  ]);
}

/**
 * Keeps the group from this node while the folder is not on its file systems. Only a probe stops a group that runs here:
 * without the order of `withProbeOrder`, Pacemaker has started the earlier members by then.
 */
export async function barSelf(id: string, { isProbe = false } = {}): Promise<void> {
  const folder = await requireStoredFolder(id);
  const mounts = await readWithin(folder, isProbe ? PROBE_SECONDS : SWEEP_SECONDS);
  lastMounts.set(id, mounts);
  const { barred } = placesOf(id);
  if (mounts.changes.length === 0 && !mounts.isUnproven && !mounts.failure && !existsSync(barred)) return;
  await whileLocked(`@folder-bar-${id}`, async () => {
    const self = await ownNodeName();
    const placement = (await readStoredFolders()).placements.get(id)?.placement ?? null;
    const attribute = ["--lifetime", "reboot", "--node", self, "--name", mountBarOf(id)];
    if (!lacksCopy(self, folder.settings.directory, mounts, placement)) {
      await runCommand("crm_attribute", [...attribute, "--delete"]);
      await rm(barred, { force: true });
    } else if (isProbe || !(await ownersOf(folder.group)).includes(self)) {
      await writeFile(barred, "");
      await runCommand("crm_attribute", [...attribute, "--update", "1"]);
      // Adds the attribute's constraint to a placement of an older agent.
      await changePlacement(id, (same) => same);
    }
  });
}

export const probeFolderCommand = {
  name: "probe-folder",
  about: "bars a node that lacks a folder's file system; its resource runs it",
  async run(): Promise<string> {
    await barSelf(process.env.OCF_RESKEY_folder_id ?? "", { isProbe: true });
    return "The folder's file systems are checked.";
  },
};
