import type { HostReport } from "@/protocol/host-report";

const CLOCK_STEP_MS = 50;
/** Of all memory, or of a file system's free space. Smaller changes are reported with the next sample of the load, once a minute. */
const SPACE_STEP = 0.05;

/** Whether two reports are alike, apart from the measurements that change all the time. */
export const sameFacts = (a: HostReport, b: HostReport): boolean => factsOf(a) === factsOf(b);

const factsOf = (host: HostReport): string =>
  JSON.stringify({
    ...host,
    at: null,
    clock: null,
    load: null,
    memory: host.memory.total,
    fileSystems: host.fileSystems.map(({ mountPoint, size }) => [mountPoint, size]),
  });

/** Whether two measurements of the clock differ by no more than jitter. */
export function sameClock(a: HostReport["clock"], b: HostReport["clock"]): boolean {
  if (a.offsetMs === null || b.offsetMs === null) return a.offsetMs === b.offsetMs;
  return Math.abs(a.offsetMs - b.offsetMs) < CLOCK_STEP_MS;
}

/** Whether an agent sends this report, given the one that it sent last. */
export function isWorthReporting(host: HostReport, sent: HostReport | null): boolean {
  if (!sent || host.load?.at !== sent.load?.at || !sameClock(host.clock, sent.clock)) return true;
  const moved = (now: number, before: number, whole: number) => Math.abs(now - before) > whole * SPACE_STEP;
  return (
    !sameFacts(host, sent) ||
    moved(host.memory.available, sent.memory.available, host.memory.total) ||
    host.fileSystems.some(({ free }, index) => moved(free, sent.fileSystems[index]?.free ?? 0, free))
  );
}
