import type { ReportedVolume } from "@/features/storage/replicated-disks/agent/drbd-status";

/** DRBD 8.4 names a volume by its minor number. Version 9 wants resource, peer and volume. null: there is no single other copy. */
export function peerVolumeArguments({
  isVersion9,
  minor,
  resource,
  volume,
  peers,
}: ReportedVolume): string[] | null {
  if (!isVersion9) return [minor];
  const [peer, ...more] = peers.filter(({ isClient }) => !isClient);
  return peer && more.length === 0 ? [resource, `${peer.nodeId}`, `${volume}`] : null;
}

/** DRBD 9 fetches the blocks that a comparison marked. Not through drbdadm, which falls back to invalidating the whole copy. */
export const repairArguments = ({ minor }: ReportedVolume): string[] => [
  "invalidate",
  minor,
  "--reset-bitmap=no",
];
