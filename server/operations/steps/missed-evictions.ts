import { type CorosyncMembers, readMembers } from "@/compiler/adopt/corosync-members";
import type { Definition } from "@/protocol/definition";
import type { Speaker } from "@/server/operations/steps/link-steps";

/**
 * Evicted nodes that a returning node has brought back with its old corosync.conf. Pacemaker waits to fence them, and starts
 * nothing meanwhile. A node that all files name, or that anyone reaches, was added with other tools and may run resources.
 */
export function missedEvictions(definition: Definition, confs: string[], speakers: Speaker[]): string[] {
  const lists = confs.map((conf) => listedIn(conf, definition));
  const isReached = (id: number) =>
    speakers.some(({ links }) =>
      links.some(({ peers }) => peers.some(({ nodeId, connected }) => nodeId === id && connected)),
    );
  const isDropped = (id: number) =>
    lists.some((list) => list.length > 0 && !list.some(({ nodeId }) => nodeId === id));
  const names = lists
    .flat()
    .filter(({ nodeId }) => isDropped(nodeId) && !isReached(nodeId))
    .flatMap(({ name }) => name ?? [])
    .filter((name) => !definition.nodes.some((node) => node.name === name));
  return [...new Set(names)];
}

/** Empty if the file cannot be read. */
function listedIn(conf: string, { nodes }: Definition): CorosyncMembers["nodes"] {
  try {
    return readMembers(conf, nodes).nodes;
  } catch {
    return [];
  }
}
