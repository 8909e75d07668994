import { readFile } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import { readComparison } from "@/features/storage/replicated-disks/agent/comparisons";
import type { ReportedVolume } from "@/features/storage/replicated-disks/agent/drbd-status";
import { bytesOf, readOwnFile, setupIn } from "@/features/storage/replicated-disks/agent/own-file";
import { hasOwnBuffers, portIn } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";
import type { VolumeDetails } from "@/features/storage/replicated-disks/protocol-upkeep";

type Asynchronous = NonNullable<VolumeDetails["asynchronous"]>;

export async function readDetails(volume: ReportedVolume): Promise<Pick<DrbdVolume, "details" | "setup">> {
  const { resource, minor } = volume;
  const file = await readOwnFile(resource);
  const { protocol, progress } = volume.isVersion9
    ? { protocol: await readProtocol(resource), progress: volume.progress ?? null }
    : parseActivity(await readFile("/proc/drbd", "utf8").catch(() => ""), minor);
  const details = {
    bytes: await bytesOf(`/dev/drbd${minor}`),
    progress,
    lastComparison: await readComparison(resource),
    asynchronous: protocol === "A" ? await readAsynchronous(file) : null,
  };
  return { details, ...(file === null ? {} : { setup: await setupIn(file) }) };
}

/** DRBD 9 lists no volumes in /proc/drbd. `drbdsetup show` omits the default, C. */
async function readProtocol(resource: string): Promise<string> {
  const { stdout } = await runCommand("drbdsetup", ["show", resource], { accept: "any" });
  return /^\s*protocol\s+([AB]);/m.exec(stdout)?.[1] ?? "C";
}

/** Reads /proc/drbd of DRBD 8.4. `drbdsetup status` has no protocol, and always reports a comparison as 100 % done. */
export function parseActivity(
  text: string,
  minor: string,
): { protocol: string | null; progress: VolumeDetails["progress"] } {
  const own = text.split(/^ *(?=\d+: cs:)/m).find((part) => part.startsWith(`${minor}: `)) ?? "";
  const percent = /(?:sync'ed|verified):\s*([\d.]+)%/.exec(own)?.[1];
  const finish = own.includes("stalled") ? undefined : /finish: ([\d:]+)/.exec(own)?.[1];
  const secondsLeft = finish?.split(":").reduce((sum, part) => sum * 60 + Number(part), 0) ?? null;
  return {
    protocol: /\bds:\S+ ([ABC]) /.exec(own)?.[1] ?? null,
    progress: percent
      ? { percent: Number(percent), secondsLeft, ...(own.includes("sync'ed") && { isResync: true }) }
      : null,
  };
}

/** With protocol A, a write is acknowledged when it is in the TCP send buffer. */
async function readAsynchronous(file: string | null): Promise<Asynchronous> {
  const port = file && portIn(file);
  if (!file || !port) return { inFlight: null, buffers: null };
  const filter = ["state", "established", `( sport = :${port} or dport = :${port} )`];
  const { stdout } = await runCommand("ss", ["-HOtin", ...filter], { accept: "any" });
  const [send, receive] = await Promise.all([largestBuffer("tcp_wmem"), largestBuffer("tcp_rmem")]);
  return {
    inFlight: parseInFlight(stdout),
    buffers: send && receive && !hasOwnBuffers(file) ? { send, receive } : null,
  };
}

const largestBuffer = async (name: string): Promise<number> =>
  Number((await readFile(`/proc/sys/net/ipv4/${name}`, "utf8").catch(() => "")).trim().split(/\s+/)[2]);

/** Reads `ss -HOtin state established`. Of DRBD's two connections, the one with the longer queue carries the data. */
export function parseInFlight(text: string): Asynchronous["inFlight"] {
  const connections = text.split("\n").flatMap((line) => {
    const [queued, rtt, mss, window] = [/^\d+\s+(\d+)/, /\brtt:([\d.]+)/, /\bmss:(\d+)/, /\bcwnd:(\d+)/].map(
      (pattern) => pattern.exec(line)?.[1],
    );
    if (!queued || !rtt || !mss || !window) return [];
    const roundTrips = Math.ceil(Number(queued) / (Number(mss) * Number(window)));
    return [{ bytes: Number(queued), seconds: Math.ceil((roundTrips * Number(rtt)) / 100) / 10 }];
  });
  return connections.sort((a, b) => b.bytes - a.bytes)[0] ?? null;
}
