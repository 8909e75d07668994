import { linkedDisks } from "@/features/storage/remote-site/compiler/site-tickets";
import type { Definition } from "@/protocol/definition";

const linksOf = (definition: Definition) =>
  linkedDisks(definition).map(({ disk, link }) => ({
    id: link.id,
    ends: JSON.stringify([disk.device, link.peerClusterId, link.peers]),
  }));

/** Whether a link gets another disk, or other servers and keys. The safety check refuses new links and changed roles. */
export function changesLink(before: Definition, after: Definition): boolean {
  const old = new Map(linksOf(before).map(({ id, ends }) => [id, ends]));
  return linksOf(after).some(({ id, ends }) => old.has(id) && old.get(id) !== ends);
}
