/**
 * Caches the result of a function of one object, such as a definition, as long as the object exists. Neither the object nor the
 * result of a pure function may be modified in place. Errors are not cached.
 */
export function perObject<Key extends object, Result>(make: (key: Key) => Result): (key: Key) => Result {
  const known = new WeakMap<Key, Result>();
  return (key) => {
    if (!known.has(key)) known.set(key, make(key));
    return known.get(key) as Result;
  };
}

/** The same for two objects. A change of a cluster is checked, shown and applied in several places, which need the same results. */
export function remember<A extends object, B extends object, Result>(
  make: (a: A, b: B) => Result,
): (a: A, b: B) => Result {
  const ofFirst = perObject((a: A) => perObject((b: B) => make(a, b)));
  return (a, b) => ofFirst(a)(b);
}
