/** Reads a list of features (features/README.md). The results keep the literal types of each feature's object. */

type KeyOf<Feature> = Feature extends unknown ? keyof Feature : never;
type PartOf<Feature, Key extends PropertyKey> = Feature extends Record<Key, infer Part> ? Part : never;
type AllOf<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void
  ? { [Key in keyof All]: All[Key] }
  : never;
type ItemOf<List> = List extends readonly (infer Item)[] ? Item : never;

/** The part `key` of each feature that has one, in the order of the list. */
export const partsOf = <Feature extends object, Key extends KeyOf<Feature>>(
  features: readonly Feature[],
  key: Key,
): PartOf<Feature, Key>[] =>
  features
    .filter((feature) => key in feature)
    .map((feature) => Reflect.get(feature, key) as PartOf<Feature, Key>);

/** For parts that are arrays. */
export const joinedParts = <Feature extends object, Key extends KeyOf<Feature>>(
  features: readonly Feature[],
  key: Key,
): ItemOf<PartOf<Feature, Key>>[] => partsOf(features, key).flat() as ItemOf<PartOf<Feature, Key>>[];

/** For parts that are tables. */
export const mergedParts = <Feature extends object, Key extends KeyOf<Feature>>(
  features: readonly Feature[],
  key: Key,
): AllOf<PartOf<Feature, Key>> => merged(partsOf(features, key));

/** @throws Error if two tables have the same key: one entry would hide the other */
export function merged<Table>(tables: readonly Table[]): AllOf<Table> {
  const all = new Map<string, unknown>();
  for (const [key, value] of tables.flatMap((table) => Object.entries(table as object))) {
    if (all.has(key)) throw new Error(`Two features define ${key}.`);
    all.set(key, value);
  }
  return Object.fromEntries(all) as AllOf<Table>;
}
