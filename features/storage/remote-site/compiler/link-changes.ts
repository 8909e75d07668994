import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";
import type { Definition } from "@/protocol/definition";

const linksOf = (definition: Definition) =>
  clusterDisksOf(definition).flatMap((disk) => {
    const link = settingsOf(disk, remoteSiteJob);
    return link ? [{ id: link.id, ends: JSON.stringify([disk.device, link.peerClusterId, link.peers]) }] : [];
  });

/** Whether a link gets another disk, or other servers and keys. The safety check refuses new links and changed roles. */
export function changesLink(before: Definition, after: Definition): boolean {
  const old = new Map(linksOf(before).map(({ id, ends }) => [id, ends]));
  return linksOf(after).some(({ id, ends }) => old.has(id) && old.get(id) !== ends);
}
