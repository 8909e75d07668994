import { groupBy } from "@/protocol/group-by";

/** Pacemaker numbers the instances of a clone: `database:0`. Ids contain no colon otherwise. */
export const withoutInstance = (id: string): string => (id.includes(":") ? id.replace(/:\d+$/, "") : id);

/** Whether an id in Pacemaker's status is this resource or one of its clone instances. */
export const isInstanceOf = (id: string, resource: string): boolean =>
  id === resource || withoutInstance(id) === resource;

/** Looks up the entries of a resource and its instances, for callers that would otherwise search the list for each resource. */
export function byResource<T>(
  entries: readonly T[],
  idOf: (entry: T) => string,
): (resource: string) => readonly T[] {
  const groups = groupBy(entries, (entry) => withoutInstance(idOf(entry)));
  return (resource) => groups.get(resource) ?? [];
}
