import { parseDrbdEvent } from "@/features/storage/replicated-disks/agent/drbd-events";

/** Above the two minutes for which DRBD's handler waits for fencing, or storage fails over itself. */
export const HANG_SECONDS = 150;

/** Finds disks that hang, from DRBD's counters. A read as a probe would hold the device open while Pacemaker demotes it. */
export class HangingDisks {
  /** By resource and volume: since when requests have waited with these counters. */
  #waits = new Map<string, { counters: string; since: number }>();

  /** Takes the output of `drbdsetup events2 --now --statistics`. Returns the resources that should fail over. */
  read(text: string, seconds: number): string[] {
    const events = text.split("\n").map(parseDrbdEvent);
    const all = (about: string) => events.filter((each) => each.about === about).map(({ values }) => values);
    const before = this.#waits;
    this.#waits = new Map();
    const hanging = all("device").flatMap(
      ({ name = "", volume, read, written, "lower-pending": pending }) => {
        // DRBD may suspend I/O until a person acts, and a reset would then only do harm.
        const isInUse = all("resource").some(
          (each) => each.name === name && each.role === "Primary" && each.suspended === "no",
        );
        const peers = all("peer-device").filter((each) => each.name === name && each.volume === volume);
        // Writes that wait behind a peer's hanging disk count as pending here too.
        if (!isInUse || !Number(pending) || peers.some((each) => Number(each.pending))) return [];
        const [key, counters] = [`${name}/${volume}`, `${read} ${written}`];
        const earlier = before.get(key);
        const since = earlier?.counters === counters ? earlier.since : seconds;
        this.#waits.set(key, { counters, since });
        const hasStandby = peers.some((each) => each["peer-disk"] === "UpToDate");
        return hasStandby && seconds - since >= HANG_SECONDS ? name : [];
      },
    );
    return [...new Set(hanging)];
  }
}
