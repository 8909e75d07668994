import { renameSync, writeFileSync } from "node:fs";
import { mkdir, readdir } from "node:fs/promises";
import { uptime } from "node:os";
import { dirname } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { findDatabases } from "@/features/synced-folders/agent/check-folder";
import { ifMissing, placesOf } from "@/features/synced-folders/agent/places";
import { walk } from "@/features/synced-folders/agent/tree";
import {
  type Route,
  readPeers,
  reasonOf,
  runUnison,
  settlePeer,
} from "@/features/synced-folders/agent/unison";
import { type Folder, parseFolder } from "@/features/synced-folders/compiler/folders";
import { requireOrdinaryFolder } from "@/features/synced-folders/compiler/paths";
import { phrase } from "@/protocol/phrase";
import { type Phrase, toProblem } from "@/protocol/problem";

const ROUNDS_REMEMBERED = 5;
const RETRY_SECONDS = 2;
/** Keeps Unison's command line short. */
const LEFT_OUT_MAX = 400;
const FIND_DATABASES_EVERY_MS = 5 * 60_000;

/** Times are seconds since boot, which no change of the clock affects. */
export interface Progress {
  node: string;
  /** When the last complete round began. */
  syncedAt: number | null;
  /** For each of the last rounds, the longest that a change waited for it. */
  waits: number[];
  problem: Phrase | null;
  /** A database file that appeared in the folder after it was checked. */
  database?: string;
}

export const syncFolderCommand = {
  name: "sync-folder",
  about: "keeps a folder equal on all nodes; its resource runs it",
  async run(): Promise<string> {
    const folder = parseFolder((name) => process.env[`OCF_RESKEY_${name}`]);
    if (!folder) throw new Error("The parameters of the synchronised folder are invalid.");
    requireOrdinaryFolder(folder.settings.directory);
    await mkdir(dirname(folder.settings.directory), { recursive: true });
    const stopping = new AbortController();
    process.once("SIGTERM", () => stopping.abort());
    const peers = (await readPeers(folder.id)).map(({ node, addresses }) => {
      const progress: Progress = { node, syncedAt: null, waits: [], problem: null };
      return { addresses, progress };
    });
    const file = placesOf(folder.id).progress;
    const publish = () => {
      writeFileSync(`${file}.new`, JSON.stringify(peers.map(({ progress }) => progress)));
      renameSync(`${file}.new`, file);
    };
    publish();
    const { excludes } = folder.settings;
    const leaveOutDatabases = async () => {
      const found = await findDatabases(await walk({ ...folder.settings, excludes }));
      folder.settings.excludes = [
        ...excludes,
        ...found
          .flatMap((path) => ["", "-wal", "-shm", "-journal"].map((end) => `/${path}${end}`))
          .slice(0, LEFT_OUT_MAX),
      ];
      for (const { progress } of peers) progress.database = found[0];
    };
    // Beside the rounds, so that it does not delay the first one after a failover.
    const search = () => void leaveOutDatabases().catch((thrown) => console.error(String(thrown)));
    search();
    setInterval(search, FIND_DATABASES_EVERY_MS);
    await Promise.all(peers.map((peer) => keepEqual(folder, peer, publish, stopping.signal)));
    return "Synchronisation has stopped.";
  },
};

/** Runs rounds until it is stopped, and then a last one. */
async function keepEqual(
  folder: Folder,
  { addresses, progress }: { addresses: string[]; progress: Progress },
  publish: () => void,
  signal: AbortSignal,
): Promise<void> {
  const memory: Memory = { isMerged: false, isSettled: false };
  let failures = 0;
  for (;;) {
    const isLast = signal.aborted;
    const begun = uptime();
    const address = addresses[failures % addresses.length] ?? "";
    const problem = await runRound(
      { ...folder, node: progress.node, address, isLasting: true },
      memory,
    ).catch((thrown) => phrase("reason.folder-failed", { reason: toProblem(thrown).message }));
    if (problem && !progress.problem) console.error(`${progress.node}: ${problem.fallback}`);
    if (problem) failures += 1;
    else {
      // An outage that is over says nothing about the next rounds.
      const since = progress.problem ? null : progress.syncedAt;
      const wait = uptime() - (since ?? begun - folder.settings.pauseSeconds);
      progress.waits = [...progress.waits, wait].slice(-ROUNDS_REMEMBERED);
      progress.syncedAt = begun;
    }
    progress.problem = problem;
    publish();
    if (isLast) return;
    await pause((problem ? RETRY_SECONDS : folder.settings.pauseSeconds) * 1000, null, { signal }).catch(
      () => null,
    );
    if (signal.aborted && problem) return;
  }
}

interface Memory {
  /** This node has fetched what the peer wrote before this node became active. */
  isMerged: boolean;
  isSettled: boolean;
}

/** Returns why the copies are not equal afterwards; null: they are. */
async function runRound(route: Route, memory: Memory): Promise<Phrase | null> {
  const { directory, direction } = route.settings;
  const isOneWay = direction === "one-way";
  // A crash can truncate files, which then look like changes. So a merge keeps what it replaces.
  const merge = [
    "-prefer",
    directory,
    "-backup",
    "Regex .+",
    "-backupdir",
    placesOf(route.id).replaced,
    "-maxbackups",
    "1",
    ...(isOneWay ? ["-nodeletion", directory] : []),
  ];
  const usual = [isOneWay ? "-force" : "-prefer", directory];
  const run = async (options: string[]) => {
    const wasSettled = memory.isSettled;
    memory.isSettled = false;
    const output = await runUnison(route, options);
    memory.isSettled = wasSettled && output.exitCode === 0 && !output.stderr.includes("[BGN]");
    return output;
  };
  let output = await run(memory.isMerged ? usual : merge);
  const aborted = output.exitCode > 1 ? output.stdout + output.stderr : "";
  const isEmptied = /completely emptied/.test(aborted);
  if (isEmptied && (await readdir(directory).catch(ifMissing([]))).length === 0)
    return phrase("reason.folder-emptied");
  // Without its records Unison deletes nothing, and treats every difference as a conflict.
  if (
    isEmptied ||
    (output.exitCode > 2 &&
      /inconsistent state|archives are not identical|loading archive|Archive (format )?mismatch/i.test(
        aborted,
      ))
  )
    output = await run([...merge, "-ignorearchives"]);
  // The peer may have crashed.
  if (output.exitCode > 2 && !isOneWay) memory.isMerged = false;
  if (!memory.isMerged && output.exitCode <= 1) {
    memory.isMerged = true;
    if (output.exitCode === 1) output = await run(usual);
  }
  if (!memory.isSettled && output.exitCode <= 2) {
    await settlePeer(route);
    memory.isSettled = true;
  }
  return output.exitCode === 0 ? null : phrase("reason.folder-failed", { reason: reasonOf(output) });
}
