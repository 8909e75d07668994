import type { Definition } from "@/protocol/definition";

/**
 * Caches the results of a pure function of two objects as long as both objects exist. A change of a cluster is checked, shown
 * and applied in several places, which need the same results. Definitions and edits are never modified in place.
 */
export function remember<A extends object, B extends object, Result extends object>(
  make: (a: A, b: B) => Result,
): (a: A, b: B) => Result {
  const known = new WeakMap<A, WeakMap<B, Result>>();
  return (a, b) => {
    const ofA = known.get(a) ?? new WeakMap<B, Result>();
    known.set(a, ofA);
    const result = ofA.get(b) ?? make(a, b);
    ofA.set(b, result);
    return result;
  };
}

/** The same for a function of one definition. Every report of a node needs such results, and definitions seldom change. */
export function perDefinition<Result extends object>(
  make: (definition: Definition) => Result,
): (definition: Definition) => Result {
  const known = new WeakMap<Definition, Result>();
  return (definition) => {
    const result = known.get(definition) ?? make(definition);
    known.set(definition, result);
    return result;
  };
}
