import type { FilesTerm, RemoteLink } from "@/features/storage/remote-site/protocol";
import { type DataCopy, dataCopy } from "@/protocol/application";
import { phrase } from "@/protocol/phrase";

/** What is known of one end of a link. `link` null: its cluster is unknown to the console, or no longer has the link. */
export interface SiteEnd {
  name: string;
  link: RemoteLink | null;
  /** Its disk is mounted. */
  isPresent: boolean;
}

/** A link of an older release has no records until its next switch. */
export const numberOf = (files: FilesTerm | null | undefined): number => files?.term ?? 0;

/** Whether a disk's own files are the application's data. The standby of a new link has term 0, and unrelated files. */
export const wasActive = (files: FilesTerm | null | undefined): boolean => numberOf(files) > 0;

/** The end that became active later, by the terms on the disks; null: unknown. */
function laterOf(one: SiteEnd, other: SiteEnd): SiteEnd | null {
  const [own, theirs] = [one.link?.files?.term, other.link?.files?.term];
  if (own === undefined || theirs === undefined || own === theirs) return null;
  return own > theirs ? one : other;
}

/** The end whose files are the newest; null: unknown, or both have writes of their own. */
function newestOf(one: SiteEnd, other: SiteEnd): SiteEnd | null {
  const ends = [one, other];
  const [active, second] = ends.filter(({ link }) => link?.role === "active");
  if (second) return null;
  return (
    laterOf(one, other) ??
    active ??
    ends.find(({ link }) => link?.files?.role === "active") ??
    ends.find(({ link }) => link === null) ??
    null
  );
}

/** Both copies of a link, and whether a person must choose: no site or two are active, the wrong one is, or it is lost. */
export function siteCopies(one: SiteEnd, other: SiteEnd): { copies: DataCopy[]; needsChoice: boolean } {
  const [newest, later] = [newestOf(one, other), laterOf(one, other)];
  const copies = [one, other].map((end): DataCopy => {
    const { name: place, link, isPresent } = end;
    if (end === newest) return dataCopy({ place, isPresent, standing: "newest", servedLast: true });
    // A takeover applies no copy over files that were active.
    const at = link?.files?.role === "active" ? null : (link?.receivedAt ?? null);
    if (!newest) {
      const startsFromCopy = link?.role === "standby" && !(end === one ? other : one).isPresent;
      const evidence = phrase(link?.role === "active" ? "reason.site-diverged" : "reason.site-unknown");
      return dataCopy({
        place,
        isPresent,
        standing: "unknown",
        servedLast: later && end === later,
        evidence,
        ...(startsFromCopy && { writtenAt: at, behindSince: at }),
      });
    }
    const ignoresCopies = newest.isPresent && (link?.role === "active" || newest.link?.role === "standby");
    // Choosing it keeps its own files, not a copy that it has received.
    if (ignoresCopies || (at === null && wasActive(link?.files)))
      return dataCopy({
        place,
        isPresent,
        standing: "behind",
        servedLast: false,
        evidence: phrase("reason.site-older"),
      });
    // A standby is never current: a takeover loses the writes since its last copy.
    const standing = at !== null ? "behind" : isPresent ? "absent" : "unknown";
    return dataCopy({ place, isPresent, standing, servedLast: false, writtenAt: at, behindSince: at });
  });
  const isServed =
    newest?.isPresent &&
    newest.link?.role === "active" &&
    !newest.link.isWaiting &&
    newest.link.files?.role !== "standby";
  return { copies, needsChoice: !isServed };
}
