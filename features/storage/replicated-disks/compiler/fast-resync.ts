/** The memory of the node that gets the file. */
export interface Memory {
  bytes: number;
  pageBytes: number;
}

export type DrbdOption = [section: "net" | "disk", name: string, value: string];

const DEFAULT_BUFFERS = 2048;
/** A node requests up to half of its buffers at once, and the peer stalls if it has fewer. A peer with 1 GiB has enough for this. */
const MAX_BUFFERS = 32_000;
/** Ten times a second, DRBD requests 4 KiB for at most half of its buffers. This leaves a quarter in reserve. */
const BUFFERS_PER_MIB = 64;
/** Writes can fill all buffers on a standby with a slow disk. */
const MEMORY_SHARE = 1 / 16;

/** DRBD's defaults, which hold a resync below 40 MiB/s. */
export const slowResyncOptions: readonly DrbdOption[] = [
  ["net", "max-buffers", `${DEFAULT_BUFFERS}`],
  ["disk", "c-plan-ahead", "20"],
];

export function fastResyncOptions(copyLimitMib: number, { bytes, pageBytes }: Memory): DrbdOption[] {
  const affordable = Math.floor((bytes * MEMORY_SHARE) / pageBytes);
  const buffers = Math.min(copyLimitMib * BUFFERS_PER_MIB, affordable, MAX_BUFFERS);
  return [
    ["net", "max-buffers", `${Math.max(buffers, DEFAULT_BUFFERS)}`],
    // Accelerates ten times as fast. A larger c-fill-target would too, but writes queue behind it on a slow link.
    ["disk", "c-plan-ahead", "1"],
  ];
}
