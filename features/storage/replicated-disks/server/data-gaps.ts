import { dataName } from "@/compiler/applications/data-name";
import { groupsOnDisk } from "@/features/storage/replicated-disks/model/drbd-resources";
import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";
import type { DataGap } from "@/protocol/data-gap";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";

/** The nodes that cannot take over the groups on a disk. `absent`: those without a copy. */
export const dataGapsOf = (
  definition: Definition,
  disk: ReplicatedDisk,
  absent: readonly string[] = [],
): DataGap[] =>
  definition.nodes
    .filter(({ name }) => absent.includes(name) || disk.lacking?.includes(name) || lacksData(disk, name))
    .flatMap(({ name: node }) =>
      groupsOnDisk(definition, disk.name).map(({ name: group }) => ({
        group,
        node,
        reason: phrase(absent.includes(node) ? "reason.node-has-no-copy" : "reason.node-lacks-data", {
          node,
          disk: dataName(definition, disk.name),
        }),
      })),
    );

function lacksData({ state, node: newest, copies }: ReplicatedDisk, node: string): boolean {
  // Where copies differ, either can be the right one, and a move is the way to choose.
  if (state === "protected" || state === "differs" || state === "unknown") return false;
  // A copy can call itself up to date only while it is connected.
  const isConnected = state === "copying" || state === "disk-failed";
  const hasNewest = copies.some((copy) => copy.node === newest && copy.usable);
  return isConnected && !hasNewest
    ? !copies.some((copy) => copy.node === node && copy.usable)
    : node !== newest;
}
