import { drbdResources } from "@/features/replicated-disks/model/drbd-resources";
import type { DrbdVolume, Protection, ReplicatedDisk } from "@/features/replicated-disks/protocol";
import { dataGapsOf } from "@/features/replicated-disks/server/data-gaps";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Evidence } from "@/server/clusters/evidence";
import type { Moment, StatePart } from "@/server/clusters/state-parts";

export const replicatedDisksPart: StatePart<ClusterState["replicatedDisks"]> = (
  definition,
  evidence,
  moment,
) => {
  const state = replicatedDisks(definition, evidence).map((disk) => withSince(disk, moment));
  const unprotected = state.find((disk) => !["protected", "unknown"].includes(disk.state));
  if (!unprotected) return { state, degraded: null };
  return {
    state,
    degraded: phrase("reason.disk-not-protected", { disk: unprotected.name }),
    nextFailureCosts: true,
    dataGaps: state.flatMap((disk) => dataGapsOf(definition, disk)),
  };
};

function withSince(disk: ReplicatedDisk, moment?: Moment): ReplicatedDisk {
  if (disk.state === "protected" || disk.state === "unknown") return disk;
  const before = moment?.previous?.replicatedDisks.find(({ drbd }) => drbd === disk.drbd);
  const unprotectedSince = before?.state === "protected" ? moment?.now : before?.unprotectedSince;
  return unprotectedSince ? { ...disk, unprotectedSince } : disk;
}

/** A copy of a volume, on one node. */
type Copy = DrbdVolume & { node: string };

/** How the cluster's replicated disks are protected. Pacemaker does not know: to it, a single copy is as good as two. */
function replicatedDisks(definition: Definition, { nodes }: Evidence): ReplicatedDisk[] {
  const told = nodes.flatMap(({ host, definition: { name: node } }): Copy[] =>
    (host?.drbd ?? []).map((volume) => ({ ...volume, node })),
  );
  return drbdResources(definition).flatMap(({ name, drbd }) => {
    const copies = told.filter(({ resource }) => resource === drbd);
    const volumes = [...new Set(copies.map(({ volume }) => volume))].sort((a, b) => a - b);
    if (volumes.length === 0)
      return [{ name, drbd, state: "unknown", node: null, behindKib: null, copies: [] }];
    return volumes.map((volume) => ({
      ...{ name, drbd: volumes.length > 1 ? `${drbd}/${volume}` : drbd },
      ...protectionOf(copies.filter((copy) => copy.volume === volume)),
    }));
  });
}

/** What the newest copy says counts: of the others it knows, and they may have been asked earlier. */
function protectionOf(copies: readonly Copy[]): Omit<ReplicatedDisk, "name" | "drbd"> {
  const usable = copies.find(isUsable);
  const inUse = copies.find(isInUse);
  const newest = inUse ?? usable;
  const peers = newest?.peers ?? [];
  const behind = peers.flatMap(({ behindKib }) => behindKib ?? []);
  // Acknowledged writes that the other node's DRBD lacks are in the TCP buffers of the two nodes.
  const send = newest?.details?.asynchronous?.buffers?.send;
  const receive = copies.find((copy) => copy !== newest)?.details?.asynchronous?.buffers?.receive;
  return {
    state: newest ? stateOf(newest, copies) : stateWithoutData(copies),
    node: newest?.node ?? null,
    behindKib: behind.length > 0 ? Math.max(...behind) : null,
    copies: copies.map((copy) => ({
      ...{ node: copy.node, inUse: isInUse(copy), usable: isUsable(copy) },
      writtenAloneKib: copy.writtenAloneKib ?? null,
      ...(failed.includes(copy.disk) && { failed: true as const }),
      ...(copy.setup && { setup: copy.setup }),
    })),
    ...(newest?.details && { details: newest.details }),
    ...(send && receive ? { mayLoseBytes: send + receive } : {}),
  };
}

const isInUse = ({ role }: Copy) => role === "Primary";
const isUsable = ({ disk }: Copy) => disk === "UpToDate";

/** No copy may be used: DRBD knows that each is old or incomplete. */
function stateWithoutData(copies: readonly Copy[]): Protection {
  if (wereChangedApart(copies)) return "both-changed";
  return copies.some(({ disk }) => disk === "Outdated") ? "old-only" : "incomplete";
}

function stateOf(newest: Copy, copies: readonly Copy[]): Protection {
  if (wereChangedApart(copies)) return "both-changed";
  // A node may report its own failed disk before the owner does.
  if ([...copies, ...newest.peers].some(({ disk }) => failed.includes(disk))) return "disk-failed";
  if (newest.disk !== "UpToDate" && !newest.peers.some(({ disk }) => disk === "UpToDate"))
    return "incomplete";
  const connected = newest.peers.filter(({ connection }) => connection === "Connected");
  const complete = connected.filter(({ disk }) => disk === "UpToDate");
  // DRBD calls a copy up to date even after a comparison found differences.
  if (newest.disk === "UpToDate" && complete.length > 0)
    return complete.every(({ behindKib }) => behindKib) ? "differs" : "protected";
  if (connected.length > 0) return "copying";
  return newest.peers.length > 0 ? "alone" : "apart";
}

/** The disk below does not answer, and DRBD uses the other server's. */
const failed = ["Diskless", "Failed", "Detaching"];
const NOTHING = "0";

const wereChangedApart = (copies: readonly Copy[]) =>
  copies.some((one) => copies.some((other) => changedApart(one, other)));

/** Both wrote since they had the same data. */
const changedApart = ({ generation: one }: Copy, { generation: other }: Copy): boolean =>
  one !== null &&
  other !== null &&
  one.before !== NOTHING &&
  one.before === other.before &&
  one.current !== other.current;
