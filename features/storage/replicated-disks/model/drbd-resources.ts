import { type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { relationsOf } from "@/compiler/editing/dependency-relations";
import { DRBD_AGENT } from "@/features/storage/replicated-disks/protocol";
import type { Definition } from "@/protocol/definition";

export interface DrbdResource {
  /** Of the resource in the cluster. */
  name: string;
  /** DRBD's own name for it. */
  drbd: string;
  clone: string;
}

export const drbdResources = (definition: Definition): DrbdResource[] =>
  groupsOf(definition).flatMap(({ name: clone, resources }) =>
    resources.flatMap(({ name, type, parameters: { drbd_resource: drbd } }) =>
      type === DRBD_AGENT && drbd ? [{ name, drbd, clone }] : [],
    ),
  );

/** null: the resource is no replicated disk. */
export const drbdNameOf = (definition: Definition, resource: string): string | null =>
  drbdResources(definition).find(({ name }) => name === resource)?.drbd ?? null;

/** The clone of a replicated disk, followed by the groups that run where it is in use. */
export function groupsOnDisk(definition: Definition, resource: string): GroupObject[] {
  const groupWith = (id: string) =>
    groupsOf(definition).filter(
      ({ name, resources }) => name === id || resources.some((each) => each.name === id),
    );
  const together = relationsOf(definition).filter(({ what }) => what === "together");
  const found = new Set(groupWith(resource));
  // The loop also visits the groups that it adds.
  for (const group of found)
    for (const { of, on } of together)
      if (groupWith(on).includes(group)) for (const dependent of groupWith(of)) found.add(dependent);
  return [...found];
}
