import { matcher } from "@/features/storage/synced-folders/compiler/paths";

/** Keeps Unison's command line short. */
const CHARACTERS_MAX = 30_000;

/** An argument must be UTF-8, Unison expands `*`, and a line break can make it ignore a directory. */
function nameable(path: string): string {
  const names: string[] = [];
  for (const bytes of path.split("/")) {
    const name = Buffer.from(bytes, "latin1").toString();
    if (["", ".", "..", "*"].includes(name) || /[\p{Cc}\uFFFD]/u.test(name)) break;
    names.push(name);
  }
  return names.join("/");
}

export const parentsOf = (path: string): string[] =>
  [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/** The values of Unison's `-path` that cover `changed`, which has one character per byte. null: the whole folder. */
export function roundPaths(changed: Iterable<string>, excludes: string[]): string[] | null {
  const all = new Set([...changed].map(nameable));
  if (all.size === 0) return [];
  if (all.has("")) return null;
  const isExcluded = matcher(excludes);
  // Unison would copy a named path also from an excluded directory.
  const paths = [...all].filter(
    (path) => !isExcluded(path) && !parentsOf(path).some((parent) => all.has(parent) || isExcluded(parent)),
  );
  return paths.join().length > CHARACTERS_MAX ? null : paths;
}
