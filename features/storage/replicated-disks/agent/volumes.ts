import { runCommand } from "@/agent/run-command";
import { parseDrbdStatus, type ReportedVolume } from "@/features/storage/replicated-disks/agent/drbd-status";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

/** The volumes of a disk as DRBD has them now. @throws ProblemError `disk.not-up` */
export async function volumesOf(drbd: string): Promise<ReportedVolume[]> {
  const asked = ["status", "--verbose", "--statistics", drbd];
  const { stdout } = await runCommand("drbdsetup", asked, { accept: "any" });
  const volumes = parseDrbdStatus(stdout);
  if (volumes.length === 0) throw problemError({ code: "disk.not-up", params: { drbd } });
  return volumes;
}

/** DRBD has given the connection up. */
export const isApart = ({ peers }: ReportedVolume) =>
  peers.every(({ connection }) => connection === "StandAlone");
export const isConnected = ({ peers }: ReportedVolume) =>
  peers.length > 0 && peers.every(({ replication }) => replication !== "Off");

/** None: DRBD has not started the disk on this server. */
export const volumesIfUp = (drbd: string): Promise<ReportedVolume[]> =>
  volumesOf(drbd).catch((thrown) => {
    if (toProblem(thrown).code === "disk.not-up") return [];
    throw thrown;
  });

/** Both copies are connected and have all data. */
export const isComplete = (volume: ReportedVolume): boolean =>
  isConnected(volume) && [volume, ...volume.peers].every(({ disk }) => disk === "UpToDate");

/** The only volume of a disk that the console created. @throws ProblemError `disk.not-complete` | `disk.comparing` */
export async function requireIdle(drbd: string): Promise<ReportedVolume> {
  const [volume] = await volumesOf(drbd);
  if (!volume || !isComplete(volume)) throw problemError({ code: "disk.not-complete", params: { drbd } });
  if (volume.peers.some(({ replication }) => replication.startsWith("Verify")))
    throw problemError({ code: "disk.comparing", params: { drbd } });
  return volume;
}
