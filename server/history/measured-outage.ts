import type { Outage } from "@/server/clusters/outage";
import type { Database } from "@/server/database/database";

/** Times in which clients had no service from a group, measured as a client. */
export interface MeasuredOutage {
  group: string;
  /** The period of the measurement, by the console's clock. */
  from: number;
  to: number;
  /** Times without service. If there are too many, only the newest. */
  gaps: readonly { from: number; to: number }[];
  /** The sum of all gaps, ms. */
  outageMs: number;
  /** The outage may have been longer by up to this, ms. */
  moreMs: number;
  /** A figure that differs by up to this is the same outage, timed more exactly. Missing: this is the most exact one. */
  toleranceMs?: number;
  /** A coarse measurement did not see its begin or its end. */
  isPartial?: boolean;
}

/** Reads the outages of a cluster's groups that a feature has measured since an instant. */
export type ReadOutages = (
  database: Database,
  clusterId: string,
  since: number,
  groups: readonly string[],
) => Promise<MeasuredOutage[]>;

/** Largest difference between the nodes' records and the console's clock. */
const APART_MS = 2000;

/**
 * The measured outage of a group between two instants, by the most exact measurement. null: it was not measured, or a coarse
 * measurement confirms `recordedMs`, the outage derived from the nodes' records.
 */
export function measuredOutage(
  all: readonly MeasuredOutage[],
  group: string,
  from: number,
  to: number,
  recordedMs = Number.NaN,
): Pick<Outage, "outageMs" | "moreMs"> | null {
  const near = all.filter(
    (each) => each.group === group && to >= each.from - APART_MS && from <= each.to + APART_MS,
  );
  const exact = near
    .filter(({ toleranceMs }) => toleranceMs === undefined)
    .map(({ gaps, outageMs, moreMs }) => {
      const own = gaps.filter((gap) => gap.to >= from - APART_MS && gap.from <= to + APART_MS);
      const isWhole = own.length === gaps.length;
      return { outageMs: isWhole ? outageMs : own.reduce((sum, gap) => sum + gap.to - gap.from, 0), moreMs };
    });
  return exact.sort((a, b) => b.outageMs - a.outageMs)[0] ?? correction(near, from, to, recordedMs);
}

/** An outage that shares neither end with the nodes' records has another cause, such as the console's own network. */
function correction(coarse: readonly MeasuredOutage[], from: number, to: number, recordedMs: number) {
  if (coarse.some(({ isPartial }) => isPartial)) return null;
  const toleranceMs = coarse.reduce((sum, each) => sum + (each.toleranceMs ?? 0), 0);
  const isNear = (one: number, other: number) => Math.abs(one - other) <= APART_MS + toleranceMs;
  const isSame = coarse.some((each) => isNear(each.from, from) || isNear(each.to, to));
  const outageMs = coarse.reduce((sum, each) => sum + each.outageMs, 0);
  return isSame && Math.abs(outageMs - recordedMs) >= toleranceMs ? { outageMs, moreMs: 0 } : null;
}
