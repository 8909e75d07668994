import { groupRulesOf } from "@/compiler/editing/group-rules";
import {
  capacityOf,
  countsNeeds,
  fitsInto,
  hasNeeds,
  rankedByName,
  rankedGroups,
  STRATEGY_OPTION,
} from "@/features/planning/compiler/read-priorities";
import { measures } from "@/features/planning/protocol-priorities";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** Online groups for which these nodes have no room. It estimates what the scheduler does, by capacity alone. */
export function groupsWithoutRoom(definition: Definition, nodes: readonly string[]): string[] {
  if (!countsNeeds(definition)) return [];
  const free = nodes.flatMap((node) => capacityOf(definition, node) ?? []);
  const stopped: string[] = [];
  for (const { name, kind, needs } of rankedGroups(definition).filter(
    (group) => group.online && hasNeeds(group),
  )) {
    const able = free.filter((room) => fitsInto(needs, room)).sort((a, b) => b.memoryMib - a.memoryMib);
    if (able.length === 0) stopped.push(name);
    for (const room of kind === "clone" || kind === "promotable" ? able : able.slice(0, 1))
      for (const each of measures) room[each] -= needs[each];
  }
  return stopped;
}

/** How many of these nodes may fail, the largest first, until a group has no room. */
export function failuresWithRoom(definition: Definition, nodes: readonly string[]): number {
  if (!countsNeeds(definition)) return Number.POSITIVE_INFINITY;
  return Math.min(
    ...measures.map((measure) => {
      const sizeOf = (node: string) => capacityOf(definition, node)?.[measure] ?? 0;
      const bySize = [...nodes].sort((a, b) => sizeOf(b) - sizeOf(a));
      const first = bySize.findIndex(
        (_, lost) => groupsWithoutRoom(definition, bySize.slice(lost + 1)).length > 0,
      );
      return first < 0 ? nodes.length : first;
    }),
  );
}

/** Priorities and needs that cannot work as intended. */
export function priorityConflicts(definition: Definition): Phrase[] {
  const groups = rankedGroups(definition);
  if (!groups.some(hasNeeds)) return [];
  if (!countsNeeds(definition)) return [phrase("conflict.needs-ignored", { option: STRATEGY_OPTION })];
  const named = (group: string) => rankedByName(definition).get(group);
  return [
    ...groupsWithoutRoom(
      definition,
      definition.nodes.map(({ name }) => name),
    ).map((group) => phrase("conflict.no-room", { group })),
    ...groupRulesOf(definition).flatMap(({ kind, isMandatory, from, to }) => {
      const [group, other] = [named(from.group), named(to.group)];
      return kind === "order" &&
        isMandatory &&
        group &&
        other &&
        hasNeeds(other) &&
        other.priority < group.priority
        ? phrase("conflict.priority", { group: group.name, other: other.name })
        : [];
    }),
  ];
}
