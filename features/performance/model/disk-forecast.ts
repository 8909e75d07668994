import { DAY_MS, HOUR_MS } from "@/common/time-units";
import type { LoadSample } from "@/features/performance/protocol";
import { groupBy } from "@/protocol/group-by";

type Sample = Pick<LoadSample, "at" | "fileSystems">;

const GIB = 1024 ** 3;
export const TREND_MS = HOUR_MS;
const SHORTEST_TREND_MS = 15 * 60_000;
const WARN_BEFORE_MS = DAY_MS;

/** Small file systems such as /boot are often nearly full, and a tenth of a large one is plenty. */
export const isLow = ({ size, free }: Sample["fileSystems"][number]): boolean =>
  size >= GIB && free < Math.min(size / 10, 50 * GIB);

/**
 * Mount points that are more than half full and will be full within a day, by the samples of the last hour. The slowest third
 * of that time gives the rate, so that one large copy is no trend.
 */
export function fillingDisks(samples: readonly Sample[]): string[] {
  const history = groupBy(
    samples.flatMap(({ at, fileSystems }) =>
      fileSystems.map(({ mountPoint, free }) => ({ mountPoint, at, free })),
    ),
    ({ mountPoint }) => mountPoint,
  );
  return (samples.at(-1)?.fileSystems ?? []).flatMap(({ mountPoint, size, free }) => {
    const points = history.get(mountPoint) ?? [];
    const [a, b, c, d] = [0, 1, 2, 3].map((third) => points[Math.round(((points.length - 1) * third) / 3)]);
    if (!a || !b || !c || !d || d.at - a.at < SHORTEST_TREND_MS || free > size / 2) return [];
    const rate = (from: typeof a, to: typeof a) => (from.free - to.free) / (to.at - from.at);
    return Math.min(rate(a, b), rate(b, c), rate(c, d)) * WARN_BEFORE_MS > free ? mountPoint : [];
  });
}
