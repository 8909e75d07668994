import type { Loss } from "@/features/storage/synced-folders/protocol-safety";

export type Side = "self" | "peer";

/** One line of the list that Unison shows before it changes anything. A directory is one line. */
export interface Change {
  /** One character per byte. Empty for the folder itself. */
  path: string;
  /** The copy that gets changed; null: Unison skips it. */
  target: Side | null;
  /** What happened to the path since the last round, in Unison's words; empty: nothing. */
  self: string;
  peer: string;
  /** The target's own change is overruled, and becomes a conflict copy. */
  isForced: boolean;
}

/** A path can contain line breaks, so it ends only before the next line of the plan, an empty line or a prompt. */
const LINE =
  /^([a-z ]{8}) ([<=-][=?-]{3}[>=-]) ([a-z ]{8}) {3}(.*?) {2}(?:\n(?=[a-z ]{8} (?:[<=-]|error)|\n|(?!.))|\[f?\] (?!.))/gms;
/** For Unison: paths that would read as more than one line of its plan. */
export const MISLEADING_PATH = "([^/]*/)*[^/]*(\n[a-z ]{8} ([-<=]|error)|  \n\n)[^/]*";

export const parseChanges = (text: string): Change[] =>
  [...text.matchAll(LINE)].map(([, self = "", arrow = "", peer = "", path = ""]) => ({
    path,
    target: arrow.startsWith("<") ? (arrow.endsWith(">") ? null : "self") : "peer",
    self: self.trim(),
    peer: peer.trim(),
    isForced: arrow.includes("="),
  }));

export const otherSide = (side: Side): Side => (side === "self" ? "peer" : "self");

/**
 * What the other side's change does to files on `side`. Unison calls a path new also if it was of another type before,
 * so `created` can replace a whole directory.
 */
export function effectOn(side: Side, change: Change): "deleted" | "replaced" | "created" | null {
  const cause = change[otherSide(side)];
  if (change.target !== side || cause === "" || cause === "props") return null;
  if (cause === "deleted") return "deleted";
  if (/^(changed|chgd)/.test(cause)) return "replaced";
  return change.isForced ? null : "created";
}

/** One way: the standby has lost this path, and gets it back. */
export const isRefill = ({ target, self, peer }: Change): boolean =>
  target !== "self" && self === "" && peer === "deleted";

/** Fewer files are everyday work in a small folder. */
export const ASK_FROM_FILES = 10;

/** `hasNewFiles`: a folder's only file may have been renamed. */
export function isLarge({ deleted, replaced, total }: Loss, percent: number, hasNewFiles: boolean): boolean {
  const lost = deleted + replaced;
  const isWiped = deleted >= total && total > (hasNewFiles ? 1 : 0);
  return Math.min(lost, total) * 100 > total * percent && (lost >= ASK_FROM_FILES || isWiped);
}
