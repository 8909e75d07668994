import { existsSync } from "node:fs";
import { ownNodeName } from "@/agent/pacemaker/crm-node";
import { readCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import { changePlacement, readStoredFolders } from "@/features/synced-folders/agent/cib-folders";
import { lastRecordedAt } from "@/features/synced-folders/agent/last-recorded";
import { placesOf } from "@/features/synced-folders/agent/places";
import { GRACE_SECONDS } from "@/features/synced-folders/model/is-behind";
import { withoutStandbys } from "@/features/synced-folders/model/placement-changes";

/** While a group runs here with its folder's resource offline, no round records that the other copies fall behind. */
export async function barStandbys(): Promise<void> {
  const { folders, placements } = await readStoredFolders();
  for (const { id, group, settings, isHeldBack } of folders) {
    const hasStandby = placements.get(id)?.placement.current.length;
    if (!isHeldBack || !hasStandby || existsSync(placesOf(id).runtime)) continue;
    const [self, { resources }] = await Promise.all([ownNodeName(), readCrmMon()]);
    if (!resources.some((each) => each.group === group && each.nodes.includes(self))) continue;
    const since = await lastRecordedAt(id);
    // A group that has only stopped its services, as at a standby site, must still fail over.
    if (since !== null && (await hasChangedAfter(settings.directory, since + GRACE_SECONDS * 1000)))
      await changePlacement(id, (before) => before && withoutStandbys(before, self, since));
  }
}

/** A deletion changes its directory. find's exit status is ignored, because files can vanish while it reads. */
async function hasChangedAfter(directory: string, at: number): Promise<boolean> {
  const args = [directory, "-newerct", `@${Math.floor(at / 1000)}`, "-print", "-quit"];
  return (await runCommand("find", args, { accept: "any" })).stdout !== "";
}
