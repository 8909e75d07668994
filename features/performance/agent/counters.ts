import type { Load } from "@/features/performance/protocol";

/** Bytes in and out since the start, by device. */
export type Traffic = ReadonlyMap<string, readonly [number, number]>;

export interface Counters {
  /** Monotonic, ms. */
  time: number;
  cpu: { busy: number; total: number };
  disks: Traffic;
  adapters: Traffic;
}

/** /proc/diskstats counts in these, whatever the disk's own sector size. */
const SECTOR_BYTES = 512;

const fieldsOf = (line: string): string[] => line.trim().split(/\s+/);
const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);

/** From /proc/stat. Its later columns, the time of guests, are part of the first two. */
export function parseCpu(stat: string): Counters["cpu"] {
  const ticks = fieldsOf(stat.slice(0, stat.indexOf("\n")))
    .slice(1, 9)
    .map(Number);
  const idleAndWaiting = sum(ticks.slice(3, 5));
  return { busy: sum(ticks) - idleAndWaiting, total: sum(ticks) };
}

/** From /proc/meminfo. Caches that the kernel can drop are not used memory. */
export function parseMemory(meminfo: string): Pick<Load, "memoryUsed" | "memoryTotal"> {
  const bytesOf = (name: string) => {
    const [, kib] = new RegExp(`^${name}: +(\\d+)`, "m").exec(meminfo) ?? [];
    if (kib === undefined) throw new Error(`/proc/meminfo has no ${name}`);
    return Number(kib) * 1024;
  };
  const memoryTotal = bytesOf("MemTotal");
  return { memoryTotal, memoryUsed: Math.max(0, memoryTotal - bytesOf("MemAvailable")) };
}

export const parseDisks = (diskstats: string): Traffic =>
  new Map(
    diskstats
      .split("\n")
      .map(fieldsOf)
      .filter((fields) => fields.length > 9)
      .map((fields) => [
        fields[2] ?? "",
        [Number(fields[5]) * SECTOR_BYTES, Number(fields[9]) * SECTOR_BYTES],
      ]),
  );

/** From /proc/net/dev, without loopback. */
export const parseAdapters = (dev: string): Traffic =>
  new Map(
    dev
      .split("\n")
      .filter((line) => line.includes(":"))
      .map((line) => fieldsOf(line.replace(":", " ")))
      .filter(([name]) => name !== "lo")
      .map((fields) => [fields[0] ?? "", [Number(fields[1]), Number(fields[9])]]),
  );

/** Averages between two readings. Devices that are new or whose counters were reset are left out. */
export function ratesBetween(
  before: Counters,
  now: Counters,
): Omit<Load, "at" | "memoryUsed" | "memoryTotal"> {
  const rate = (kind: "disks" | "adapters", direction: 0 | 1) => {
    const grown = [...now[kind]]
      .map(([name, bytes]) => bytes[direction] - (before[kind].get(name)?.[direction] ?? Number.NaN))
      .filter((bytes) => bytes >= 0);
    return grown.length === 0 ? null : Math.round((sum(grown) * 1000) / (now.time - before.time));
  };
  const busy = (now.cpu.busy - before.cpu.busy) / (now.cpu.total - before.cpu.total);
  return {
    cpuPercent: busy >= 0 ? Math.min(100, Math.round(busy * 1000) / 10) : null,
    diskRead: rate("disks", 0),
    diskWritten: rate("disks", 1),
    received: rate("adapters", 0),
    sent: rate("adapters", 1),
  };
}
