import { existsSync } from "node:fs";
import { log } from "@/agent/log";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { readCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import { changePlacement, readStoredFolders } from "@/features/synced-folders/agent/cib-folders";
import { lastRecordedAt } from "@/features/synced-folders/agent/last-recorded";
import { placesOf } from "@/features/synced-folders/agent/places";
import { GRACE_SECONDS } from "@/features/synced-folders/model/is-behind";
import { withoutStandbys } from "@/features/synced-folders/model/placement-changes";

/** A search of a large folder outlasts many sweeps. */
const searching = new Set<string>();

/** While a group runs here with its folder's resource offline, no round records that the other copies fall behind. */
export async function barStandbys(): Promise<void> {
  const { folders, placements } = await readStoredFolders();
  for (const { id, group, settings, isHeldBack } of folders) {
    const hasStandby = placements.get(id)?.placement.current.length;
    if (!isHeldBack || !hasStandby || searching.has(id)) continue;
    searching.add(id);
    await barIfChanged(id, group, settings.directory)
      .catch((err) => log.warn({ err, group }, "cannot bar a folder's standbys"))
      .finally(() => searching.delete(id));
  }
}

async function barIfChanged(id: string, group: string, directory: string): Promise<void> {
  const since = await unsynchronisedSince(id, group);
  // A group that has only stopped its services, as at a standby site, must still fail over.
  if (since === null || !(await hasChangedAfter(directory, since + GRACE_SECONDS * 1000))) return;
  // The group may have moved during the search, or its rounds may have begun again.
  if ((await unsynchronisedSince(id, group)) !== since) return;
  const self = await ownNodeName();
  await changePlacement(id, (before) => before && withoutStandbys(before, self, since));
}

/** The time of the last round; null unless the group runs here without rounds. */
async function unsynchronisedSince(id: string, group: string): Promise<number | null> {
  if (existsSync(placesOf(id).runtime)) return null;
  // This fails while Pacemaker is stopped here.
  const status = await readCrmMon().catch(() => null);
  if (!status) return null;
  const self = await ownNodeName();
  const runsHere = status.resources.some((each) => each.group === group && each.nodes.includes(self));
  return runsHere ? lastRecordedAt(id) : null;
}

/** A deletion changes its directory. find's exit status is ignored, because files can vanish while it reads. */
async function hasChangedAfter(directory: string, at: number): Promise<boolean> {
  const args = [directory, "-newerct", `@${Math.floor(at / 1000)}`, "-print", "-quit"];
  return (await runCommand("find", args, { accept: "any", timeoutMs: 0 })).stdout !== "";
}
