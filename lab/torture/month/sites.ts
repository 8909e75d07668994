import { endIn } from "@/features/remote-site/model/link-ends";
import { siteCopies } from "@/features/remote-site/model/site-copies";
import type { Scene } from "@/lab/torture/month/scene";
import { APPLICATION, type Place } from "@/lab/torture/month/subjects/subject";

/** Mounts the disk, at both sites. */
export const resource = `${APPLICATION}-Files`;

/** The copies of the site that clients use and of the other one, as Choose Active Site shows them. null: there is no link. */
export async function readSites(scene: Scene, other: Place) {
  const [own, theirs] = [await scene.cluster(), await scene.cluster(other)];
  const link = own.remoteLinks[0];
  if (!link) return null;
  const { copies, needsChoice } = siteCopies(endIn(own, link.id, ""), endIn(theirs, link.id, ""));
  const [here, there] = copies;
  if (!here || !there) return null;
  return { here, there, needsChoice, isActiveHere: link.role === "active" };
}

/** Links the sites, and has the first copy sent. */
export async function linkSites(scene: Scene, other: Place): Promise<void> {
  const standby = { clusterId: other.clusterId, resource };
  const isLinked = await scene.ask({
    type: "remote-site.link",
    clusterId: scene.place.clusterId,
    resource,
    standby,
    everyMinutes: 5,
    confirmName: (await scene.cluster(other)).name,
    reason: "a second site",
  });
  if (isLinked) await scene.ask({ type: "remote-site.rehearse", ...standby });
}

/** Makes the link again if it is gone, and keeps the site that the console says served last. Returns whether all was well. */
export async function settleSites(scene: Scene, other: Place): Promise<boolean> {
  const sites = await readSites(scene, other);
  if (!sites) await linkSites(scene, other);
  if (!sites?.here.isPresent || !sites.there.isPresent) return false;
  if (sites.there.servedLast) scene.swapSites();
  else if (!sites.needsChoice) return true;
  else if (sites.here.servedLast)
    await scene.ask({
      type: "remote-site.switch",
      clusterId: scene.place.clusterId,
      resource,
      force: !sites.isActiveHere,
      reason: "it served last",
    });
  return false;
}
