import { largeRecord } from "@/protocol/large-record";

/**
 * How one state becomes the next: members to set whole, members that are gone, and members that changed within.
 * (Not RFC 7396: there null means gone, and a member that became null could not be told.)
 */
export interface StatePatch {
  set?: Record<string, unknown>;
  gone?: string[];
  within?: Record<string, StatePatch>;
}

/** Smaller objects are read faster with hidden classes. */
const LARGE_FROM = 100;

type Tree = Record<string, unknown>;
const isTree = (value: unknown): value is Tree =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The patch from one JSON value to another, null when they are alike. Lists are replaced whole. */
export function patchBetween(before: object, after: object): StatePatch | null {
  const [from, to] = [before as Tree, after as Tree];
  const set: [string, unknown][] = [];
  const within: [string, StatePatch][] = [];
  for (const key of Object.keys(to)) {
    const old = from[key];
    const value = to[key];
    if (!Object.hasOwn(from, key)) set.push([key, value]);
    else if (old === value) continue;
    else if (isTree(old) && isTree(value)) {
      const inner = patchBetween(old, value);
      if (inner) within.push([key, inner]);
    } else if (JSON.stringify(old) !== JSON.stringify(value)) set.push([key, value]);
  }
  const gone = Object.keys(from).filter((key) => !Object.hasOwn(to, key));
  if (set.length + within.length + gone.length === 0) return null;
  return {
    ...(set.length > 0 ? { set: Object.fromEntries(set) } : {}),
    ...(gone.length > 0 ? { gone } : {}),
    ...(within.length > 0 ? { within: Object.fromEntries(within) } : {}),
  };
}

/** The next state. Parts that did not change keep their identity, so that views redraw only when theirs did. */
export function patched(target: unknown, { set, gone, within }: StatePatch): Record<string, unknown> {
  const members = new Map<string, unknown>(isTree(target) ? Object.entries(target) : []);
  for (const key of gone ?? []) members.delete(key);
  for (const [key, value] of Object.entries(set ?? {})) members.set(key, value);
  for (const [key, inner] of Object.entries(within ?? {})) members.set(key, patched(members.get(key), inner));
  return members.size < LARGE_FROM ? Object.fromEntries(members) : largeRecord(members);
}
