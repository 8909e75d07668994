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

/** The same for a function of one object, such as a definition's list of resources. */
export function perObject<Part extends object, Result extends object>(
  make: (part: Part) => Result,
): (part: Part) => Result {
  const known = new WeakMap<Part, Result>();
  return (part) => {
    const result = known.get(part) ?? make(part);
    known.set(part, result);
    return result;
  };
}
