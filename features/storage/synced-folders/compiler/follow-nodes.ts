import { foldersOf, storedKeysOf, withNodeKeys } from "@/features/storage/synced-folders/compiler/folders";
import type { Definition } from "@/protocol/definition";

/** Keeps each folder's newest list of keys, so that Go Back restores no old key, and drops the keys of servers that have left. */
export const foldersOnNodes = (before: Definition, after: Definition): Definition =>
  foldersOf(after).reduce((definition, { id, resource }) => {
    const earlier = foldersOf(before).find((each) => each.id === id);
    const [was, wanted] = [
      earlier ? storedKeysOf(before, earlier.resource) : null,
      storedKeysOf(after, resource),
    ];
    const newest = was && was.serial >= (wanted?.serial ?? 0) ? was : wanted;
    if (!newest) return definition;
    const nodes = newest.nodes.filter(({ node }) => after.nodes.some(({ name }) => name === node));
    const keys = { ...newest, nodes };
    return JSON.stringify(keys) === JSON.stringify(wanted)
      ? definition
      : withNodeKeys(definition, resource, keys);
  }, after);
