import { OF_DATABASES, OF_THE_NODE, ONCE_ACCEPTED } from "@/features/storage/synced-folders/compiler/layouts";
import { problemError } from "@/protocol/phrase";

export const overlap = (a: string, b: string): boolean =>
  `${a}/`.startsWith(`${b}/`) || `${b}/`.startsWith(`${a}/`);

export function requireOrdinaryFolder(path: string, { isSetUp = false } = {}): void {
  const isRefused = (each: string) => overlap(each, path) && !(isSetUp && ONCE_ACCEPTED.includes(each));
  const own = OF_THE_NODE.find(isRefused);
  if (own) throw problemError({ code: "folder.of-the-node", params: { path, own } });
  if (OF_DATABASES.some(isRefused)) throw problemError({ code: "folder.database", params: { path } });
}

/** Unison's names for the version that lost a conflict, and for a file in transfer. */
export const CONFLICT_NAME = "* (conflict*_on_20*)*";
export const TEMPORARY_NAME = ".unison.*";

/** Matches a whole path within the folder. Unison and JavaScript read it alike. */
export function excludeExpression(pattern: string): string {
  const name = pattern.replace(/\/+$/, "");
  const expression = name
    .replace(/^\.?\/+/, "")
    .replace(/[.+?$(){}|[>]/g, "[$&]")
    .replace(/[\\^]/g, "\\$&")
    .replace(/\*+/g, "[^/]*");
  return name.includes("/") ? expression : `(.*/)?${expression}`;
}

export function matcher(patterns: string[]): (path: string) => boolean {
  const expressions = patterns.map((pattern) => new RegExp(`^${excludeExpression(pattern)}$`, "s"));
  return (path) => expressions.some((each) => each.test(path));
}
