import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";
import { type Place, peerAt, usersAmong } from "@/features/storage/replicated-disks/server/disk-places";
import { type DataCopy, dataCopy, isUpToDate, type Standing } from "@/protocol/application";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** DRBD notices a lost peer within seconds, and agents report every 10 s. A copy may be behind for this long before it shows. */
const NOTICED_WITHIN_MS = 20_000;
const NO_GENERATION = "0";

type Verdict = [standing: Standing, evidence: Phrase | null];
type Earlier = (place: Place) => DataCopy | undefined;

/**
 * How each node's copy stands. A disconnected copy calls itself up to date even while the other node writes, so its own word
 * counts last. `previous`: the last conclusion, which remembers a node that is off.
 */
export function standingsOf(
  reported: readonly Place[],
  previous: readonly DataCopy[],
  now?: number,
): DataCopy[] {
  const earlier: Earlier = ({ node }) => previous.find(({ place }) => place === node);
  // A report can be older than the lost connection, even one from before a crash. Only the other node can confirm it.
  const isOutdated = (place: Place) =>
    earlier(place)?.standing === "behind" &&
    isConnected(place) &&
    !reported.some((other) => other !== place && isConnected(other));
  const places = reported.map((each) =>
    isOutdated(each) ? { ...each, volume: undefined, isInUse: false } : each,
  );
  const isSplit = wereChangedApart(places);
  const newest = isSplit ? null : newestOf(places, earlier);
  const [user] = usersAmong(places);
  return places.map((place) => {
    const was = earlier(place);
    const [standing, evidence]: Verdict = place.lacks
      ? ["absent", phrase(place.lacks === "never" ? "evidence.disk-no-copy" : "evidence.disk-failed")]
      : isSplit
        ? ["unknown", phrase("evidence.disk-both-changed")]
        : place === newest?.place
          ? ["newest", newest.evidence]
          : otherOf(place, newest?.place, places, earlier);
    const lacksWrites = standing === "behind" || standing === "copying";
    const fellBehind = was && isUpToDate(was) && was.isPresent && now ? now - NOTICED_WITHIN_MS : null;
    const behindKib = lacksWrites ? peerAt(place, newest?.place.volume)?.behindKib : null;
    const servedLast = user ?? (newest?.place.isNamed ? newest.place : null);
    return dataCopy({
      place: place.node,
      standing,
      isPresent: place.isPresent,
      servedLast: servedLast ? servedLast === place : (was?.servedLast ?? null),
      behindSince: lacksWrites ? (was?.behindSince ?? fellBehind) : null,
      behindBytes: behindKib ? behindKib * 1024 : null,
      ...(standing === "behind" && isUsable(place) && !place.isBarred && { mayTakeOver: true }),
      ...(standing === "copying" && !isBeingFilled(place, places) && { isStalled: true }),
      evidence,
    });
  });
}

function newestOf(all: readonly Place[], earlier: Earlier): { place: Place; evidence: Phrase | null } | null {
  const places = all.filter(({ lacks }) => !lacks);
  const wasNewest = (place: Place) => earlier(place)?.standing === "newest";
  const remembered = places.find(wasNewest);
  const first = (found: Place[]) => found.find(wasNewest) ?? found[0];
  const nobodyWroteAlone = !places.some(({ volume }) => wroteAlone(volume));
  const candidates: [Place | undefined, Phrase | null][] = [
    [
      first(usersAmong(places).filter((each) => !each.volume || isUsable(each))),
      phrase("evidence.disk-in-use"),
    ],
    [nobodyWroteAlone ? lostWriterOf(places, earlier) : undefined, phrase("evidence.disk-used-last")],
    [first(places.filter((each) => isUsable(each) && isConnected(each))), null],
    [
      places.find((each) => each.isNamed && !/Outdated|Inconsistent/.test(each.volume?.disk ?? "")),
      phrase("evidence.disk-wrote-alone"),
    ],
    [
      places.find((each) => places.some((other) => isAhead(each, other))),
      phrase("evidence.disk-wrote-alone"),
    ],
    [
      remembered && !remembered.volume && nobodyWroteAlone ? remembered : undefined,
      phrase("evidence.disk-seen-last"),
    ],
    [first(places.filter((each) => isTrusted(each, places, earlier(each)))), null],
    // The unsent writes are gone with the other disk.
    [
      places.length === 1
        ? places.find((each) => isAsynchronous(each) && isUsable(each) && !each.isBarred)
        : undefined,
      null,
    ],
  ];
  const [place, evidence = null] = candidates.find(([found]) => found) ?? [];
  return place ? { place, evidence } : null;
}

/** An asynchronous disk's user that went away. Even once it is fenced, it may hold writes that it never sent. */
function lostWriterOf(places: readonly Place[], earlier: Earlier): Place | undefined {
  const wasInUse = (place: Place) =>
    ["evidence.disk-in-use", "evidence.disk-used-last"].includes(earlier(place)?.evidence?.code ?? "");
  return places.some(isAsynchronous)
    ? places.find(
        (each) => !each.isPresent && !each.isInUse && !each.isBarred && !each.isNamed && wasInUse(each),
      )
    : undefined;
}

function otherOf(
  place: Place,
  newest: Place | undefined,
  places: readonly Place[],
  earlier: Earlier,
): Verdict {
  const { volume, isBarred } = place;
  const was = earlier(place);
  const wasLeftBehind =
    was?.evidence?.code === "evidence.disk-left-behind" ||
    (newest?.isPresent && newest.isInUse && isAsynchronous(newest));
  const missed = wasLeftBehind ? "evidence.disk-left-behind" : "evidence.disk-missed-writes";
  const behind: Verdict = ["behind", phrase(isBarred ? "evidence.disk-barred" : missed)];
  // The newest copy knows its peer better: the peer's report may be older, or missing.
  const known = peerAt(place, newest?.volume);
  const peer = known?.connection === "Connected" ? known : undefined;
  const isOnlyPeer =
    places.filter((each) => each !== newest && !each.lacks && (each.volume || !each.isPresent)).length === 1;
  if (peer && (volume || peer.hostname === place.hostname || (isOnlyPeer && !place.isPresent)))
    return peer.disk === "UpToDate"
      ? ["current", null]
      : peer.disk === "Diskless"
        ? ["absent", phrase("evidence.disk-failed")]
        : ["copying", null];
  if (volume?.disk === "Inconsistent") return ["copying", phrase("evidence.disk-incomplete")];
  if (newest && newest === lostWriterOf(places, earlier) && isUsable(place) && !isBarred && !wasLeftBehind)
    // A copy that still reports its connection has not noticed the loss yet.
    return isConnected(place) ? ["unknown", null] : ["behind", phrase("evidence.disk-last-writes")];
  if (isUsable(place) && isConnected(place) && !newest?.volume) return ["current", null];
  // A silent user may have crashed. A synchronous one writes alone only after its handler has barred this copy.
  const mayHaveCrashed = newest?.isInUse && !newest.isPresent && !isAsynchronous(place);
  if (mayHaveCrashed && isTrusted(place, places, was)) return ["unknown", null];
  if (newest && (newest.isInUse || isAhead(newest, place) || (newest.isNamed && isBarred)))
    return peer ? ["unknown", null] : behind;
  if (volume?.disk === "Outdated" || was?.standing === "behind") return behind;
  if (isTrusted(place, places, was)) return ["current", null];
  if (volume) return ["unknown", phrase("evidence.disk-restarted")];
  // While DRBD runs nowhere, nothing is written.
  const isIdle = places.every((each) => each.lacks || (each.isPresent && !each.volume));
  return isIdle && was && was.standing !== "newest" ? [was.standing, was.evidence] : ["unknown", null];
}

/** A complete copy sends to it. Either end's report may be from before a loss, so each that reports must agree. */
function isBeingFilled(place: Place, places: readonly Place[]): boolean {
  const isOpen = (peer: DrbdVolume["peers"][number] | undefined) =>
    peer?.connection === "Connected" && !peer.replication.startsWith("PausedSync");
  const sources = places.filter((each) => each !== place && isUsable(each));
  const isSent = sources.some(({ volume }) => isOpen(peerAt(place, volume)));
  if (!place.volume) return isSent;
  const isReceived = place.volume.peers.some((peer) => isOpen(peer) && peer.disk === "UpToDate");
  return isReceived && (isSent || sources.length === 0);
}

/** The cluster promotes such a copy, and asks nobody. */
export const takesOverUnasked = ({ evidence, mayTakeOver }: DataCopy, all: readonly DataCopy[]): boolean =>
  evidence?.code === "evidence.disk-last-writes" ||
  (evidence?.code === "evidence.disk-left-behind" &&
    mayTakeOver === true &&
    all.some(({ standing, isPresent }) => standing === "newest" && !isPresent));

/** A disconnected copy that calls itself up to date is right, unless the other node went on without it. */
const isTrusted = (place: Place, places: readonly Place[], was: DataCopy | undefined): boolean =>
  isUsable(place) &&
  was?.standing !== "behind" &&
  (place.isBarred === false ||
    (place.isBarred === null && places.every(({ lacks, volume }) => lacks || volume)));

/** DRBD 8.4 does not report its protocol while it stands alone. */
const isAsynchronous = ({ volume, setup }: Place) =>
  Boolean(volume?.details?.asynchronous) || setup?.settings.mode === "asynchronous";
const isUsable = ({ volume }: Place) => volume?.disk === "UpToDate";
export const isConnected = ({ volume }: Place): boolean =>
  volume?.peers.some(({ connection, isClient }) => connection === "Connected" && !isClient) ?? false;

const wroteAlone = (volume: DrbdVolume | undefined) =>
  (volume?.generation?.before ?? NO_GENERATION) !== NO_GENERATION;

/** It went on from the data that the other copy still has. */
const isAhead = ({ volume: one }: Place, { volume: other }: Place): boolean =>
  wroteAlone(one) && one?.generation?.before === other?.generation?.current;

/** Two copies were written since they had the same data. */
export const wereChangedApart = (places: readonly Place[]): boolean =>
  places.some(({ volume: one }) =>
    places.some(
      ({ volume: other }) =>
        wroteAlone(one) &&
        one?.generation?.before === other?.generation?.before &&
        one?.generation?.current !== other?.generation?.current,
    ),
  );
