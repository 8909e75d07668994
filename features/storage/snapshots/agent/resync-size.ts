import { runCommand } from "@/agent/run-command";
import { SLOW } from "@/features/storage/snapshots/agent/store";

const EXTENT_BYTES = 4 * 1024 ** 2;
const DEFAULT_EXTENTS = 1237;

/** After a crash of the primary, DRBD copies every extent of its activity log, changed or not: drbd.conf(5), `al-extents`. */
export const readResyncBytes = async (device: string): Promise<number> =>
  resyncBytesIn((await runCommand("drbdsetup", ["show", "all"], SLOW)).stdout, device);

/** `shown` has only the options that differ from their defaults. */
export function resyncBytesIn(shown: string, device: string): number {
  const minor = device.replace(/\D/g, "");
  const volume = shown.split(/\sminor /).find((text) => text.startsWith(`${minor};`)) ?? "";
  return Number(/al-extents\s+(\d+)/.exec(volume)?.[1] ?? DEFAULT_EXTENTS) * EXTENT_BYTES;
}
