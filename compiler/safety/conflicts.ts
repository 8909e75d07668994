import { compilerFeatures } from "@/features/compiler";
import type { Definition } from "@/protocol/definition";
import { joinedParts } from "@/protocol/feature-list";
import type { Phrase } from "@/protocol/problem";

const conflictFinders = joinedParts(compilerFeatures, "conflictFinders");

/** Rules that contradict each other, each sentence once. */
export const conflictsOf = (definition: Definition): Phrase[] => [
  ...new Map(
    conflictFinders.flatMap((find) => find(definition)).map((each) => [each.fallback, each]),
  ).values(),
];

/** The contradictions that a change adds. */
export function conflictsOfChange(before: Definition, after: Definition): Phrase[] {
  const known = new Set(conflictsOf(before).map(({ fallback }) => fallback));
  return conflictsOf(after).filter(({ fallback }) => !known.has(fallback));
}
