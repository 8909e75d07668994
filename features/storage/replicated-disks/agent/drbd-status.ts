import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";
import type { VolumeDetails } from "@/features/storage/replicated-disks/protocol-upkeep";

/** A volume as its server tells it, with the minor number by which DRBD's kernel module knows it. */
export type ReportedVolume = Omit<DrbdVolume, "generation"> & {
  minor: string;
  /** Only from DRBD 9. */
  progress?: VolumeDetails["progress"];
};

type Values = Partial<Record<string, string>>;

/**
 * Reads `drbdsetup status --verbose --statistics`. Its indentation says what a line is about: a resource (none), one of its
 * volumes or peers (2 spaces), a peer's volume (4). Any other line continues the one above: DRBD wraps at 80 columns.
 */
export function parseDrbdStatus(text: string): ReportedVolume[] {
  return text.split(/^(?=\S)/m).flatMap((section) => {
    const [head = "", ...parts] = section.split(/^ {2}(?=\S)/m);
    const { role = "", suspended = "no", "node-id": nodeId } = valuesOf(head);
    const isVersion9 = nodeId !== undefined;
    const isVolume = (part: string) => part.startsWith("volume:");
    const peerVolumes = parts
      .filter((part) => !isVolume(part))
      .flatMap((part) => {
        const [connection = "", ...volumes] = part.split(/^ {4}(?=volume:)/m);
        return volumes.map(
          (volume): Values => ({ ...valuesOf(connection + volume), name: nameIn(connection) }),
        );
      });
    return parts.filter(isVolume).map((part): ReportedVolume => {
      const { volume, minor = "", disk = "", client } = valuesOf(part);
      const peers = peerVolumes.filter((peer) => peer.volume === volume);
      return {
        resource: nameIn(head),
        volume: Number(volume),
        minor,
        role,
        disk,
        peers: peers.map(peerOf),
        ...(suspended !== "no" && { suspended }),
        ...(client === "yes" && { isClient: true }),
        ...(isVersion9 && { isVersion9, progress: progressOf(peers) }),
      };
    });
  });
}

const peerOf = (said: Values): DrbdVolume["peers"][number] => ({
  connection: said.connection ?? "",
  replication: said.replication ?? "",
  disk: said["peer-disk"] ?? "",
  behindKib: said["out-of-sync"] === undefined ? null : Number(said["out-of-sync"]),
  ...(said["node-id"] !== undefined && { hostname: said.name, nodeId: Number(said["node-id"]) }),
  ...(said["peer-client"] === "yes" && { isClient: true }),
});

function progressOf(peers: readonly Values[]): VolumeDetails["progress"] {
  const busy = peers.find(({ done }) => Number.isFinite(Number(done)));
  if (!busy) return null;
  return {
    percent: Number(busy.done),
    secondsLeft: Number.isFinite(Number(busy.eta)) ? Number(busy.eta) : null,
  };
}

const nameIn = (line: string): string => line.trim().split(/\s/)[0] ?? "";

const valuesOf = (line: string): Values =>
  Object.fromEntries([...line.matchAll(/(\S+?):(\S*)/g)].map(([, key, value]) => [key, value]));

/** Reads `drbdsetup get-gi`: identifiers of generations, the newest first. The last bit says only who wrote. */
export function parseGeneration(text: string): DrbdVolume["generation"] {
  const [, current, before] = /^([0-9A-F]{16}):([0-9A-F]{16}):/m.exec(text) ?? [];
  if (!current || !before) return null;
  const withoutLastBit = (identifier: string) => (BigInt(`0x${identifier}`) & ~1n).toString(16);
  return { current: withoutLastBit(current), before: withoutLastBit(before) };
}

/** Reads /proc/drbd of DRBD 8.4: what was written since no peer is connected, KiB. null: DRBD 9 does not list it. */
export function parseWrittenAlone(text: string, minor: string): number | null {
  const lines = text.split("\n");
  const start = lines.findIndex((line) => line.trimStart().startsWith(`${minor}: `));
  const size = start < 0 ? null : /\boos:(\d+)/.exec(lines[start + 1] ?? "")?.[1];
  return size ? Number(size) : null;
}
