import { z } from "zod";

/** What the right time is computed from while the clock is wrong: the kernel's uptime, which nobody can set. */
export const clockRightSchema = z.strictObject({
  /** After a reboot the uptime starts again, and the clock comes from the hardware clock, which the drill did not change. */
  boot: z.string(),
  /** The right time at which the kernel started, ms since 1970. */
  bootedAt: z.number(),
  /** How far it is set ahead, ms. */
  aheadMs: z.number(),
});
export type ClockRight = z.infer<typeof clockRightSchema>;

/** The clock, how long the kernel has run, and which boot that is. */
export interface ClockSight {
  boot: string;
  wallMs: number;
  ranMs: number;
}

/** The record for the undo, taken while the clock is still right. */
export const clockRightOf = ({ boot, wallMs, ranMs }: ClockSight, minutes: number): ClockRight => ({
  boot,
  bootedAt: wallMs - ranMs,
  aheadMs: minutes * 60_000,
});

export const rightTime = ({ bootedAt }: ClockRight, { ranMs }: ClockSight): number => bootedAt + ranMs;

/**
 * Whether the clock is still nearer to the time that the drill set than to the right time. Small corrections by the time
 * service stay far below half of the difference.
 */
export function isStillAhead(right: ClockRight, now: ClockSight): boolean {
  return now.boot === right.boot && now.wallMs - rightTime(right, now) > right.aheadMs / 2;
}
