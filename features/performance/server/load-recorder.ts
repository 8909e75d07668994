import { fillingDisks, TREND_MS } from "@/features/performance/model/disk-forecast";
import { type LoadSample, SAMPLE_EVERY_MS } from "@/features/performance/protocol";
import type { HostReport } from "@/protocol/host-report";

/** Agents measure a few seconds early, and their reports take time. */
const SAMPLES_APART_MS = SAMPLE_EVERY_MS - 10_000;
const FILE_SYSTEMS_MAX = 100;
const MOUNT_POINT_MAX = 255;

interface Recent {
  /** Of the newest sample, by the server's clock. */
  measuredAt: number;
  samples: LoadSample[];
  filling: string[];
}

/** Picks new samples out of the servers' reports, and keeps the last hour for the forecast. */
export class LoadRecorder {
  readonly #recent = new Map<string, Recent>();

  /** null: the report has no new sample. */
  take(serverId: string, { load, fileSystems, clock }: HostReport, arrivedAt: number): LoadSample | null {
    const recent = this.#recent.get(serverId);
    if (!load || load.at === recent?.measuredAt) return null;
    // After a reconnection, a report repeats a sample that is up to a minute old. Any other age comes from a wrong clock.
    const ageMs = Math.round(arrivedAt - load.at + (clock.offsetMs ?? 0));
    const at = ageMs > 0 && ageMs < SAMPLE_EVERY_MS ? arrivedAt - ageMs : arrivedAt;
    const lastAt = recent?.samples.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
    const wasClockSetBack = lastAt - arrivedAt >= SAMPLES_APART_MS;
    if (at - lastAt < SAMPLES_APART_MS && !wasClockSetBack) return null;
    const sample = { ...load, at, fileSystems: fullest(withoutMirrorsOfRoot(fileSystems)) };
    const samples = [
      ...(recent?.samples ?? []).filter((each) => each.at < at && each.at >= at - TREND_MS),
      sample,
    ];
    this.#recent.set(serverId, { measuredAt: load.at, samples, filling: fillingDisks(samples) });
    return sample;
  }

  /** Mount points that will be full within a day. */
  fillingOn(serverId: string): string[] {
    return this.#recent.get(serverId)?.filling ?? [];
  }
}

/** Reports also list /var and the overlays of containers where these are on the root file system. */
function withoutMirrorsOfRoot(all: HostReport["fileSystems"]): HostReport["fileSystems"] {
  const root = all.find(({ mountPoint }) => mountPoint === "/");
  return all.filter((each) => each === root || each.size !== root?.size || each.free !== root.free);
}

/** Of too many file systems, a sample keeps the fullest. Mounts of equal size and free space count as one. */
function fullest(all: HostReport["fileSystems"]): HostReport["fileSystems"] {
  const named = all.filter(({ mountPoint }) => mountPoint.length <= MOUNT_POINT_MAX);
  if (named.length <= FILE_SYSTEMS_MAX) return named;
  const distinct = new Map(named.reverse().map((each) => [`${each.size} ${each.free}`, each]));
  const freeShare = ({ size, free }: (typeof all)[number]) => (size > 0 ? free / size : 1);
  return [...distinct.values()].sort((a, b) => freeShare(a) - freeShare(b)).slice(0, FILE_SYSTEMS_MAX);
}
