import { existsSync } from "node:fs";
import { placesOf } from "@/features/synced-folders/agent/places";
import { hasFiles } from "@/features/synced-folders/agent/tree";
import {
  hasDelivered,
  type Route,
  reasonOf,
  runUnison,
  settlePeer,
} from "@/features/synced-folders/agent/unison";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

export interface Memory {
  /** This node has fetched what the peer wrote before this node became active. */
  isMerged: boolean;
  isSettled: boolean;
}

interface Outcome {
  /** Why the copies are not equal afterwards; null: they are. */
  problem: Phrase | null;
  /** The peer can take over. null: it keeps its standing. */
  isDelivered: boolean | null;
}

/** Without `mayMerge`, nothing is fetched: what differs on the peer becomes a conflict copy there. */
export async function runRound(route: Route, memory: Memory, mayMerge: boolean): Promise<Outcome> {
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
  // With its records, Unison would keep only the files that were changed on the peer.
  const overwrite = ["-force", directory, "-ignorearchives"];
  // The peer keeps its files, and moving the group there is the repair. So this must not bar it.
  const emptied = { problem: phrase("reason.folder-emptied"), isDelivered: null };
  if (!mayMerge && !existsSync(directory)) return emptied;
  if (!mayMerge) memory.isMerged = true;
  let output = await run(mayMerge ? (memory.isMerged ? usual : merge) : overwrite);
  const aborted = output.exitCode > 1 ? output.stdout + output.stderr : "";
  const isEmptied = /completely emptied/.test(aborted);
  if (isEmptied && !(await hasFiles(directory))) return emptied;
  // Without its records Unison deletes nothing, and treats every difference as a conflict.
  if (
    isEmptied ||
    (output.exitCode > 2 &&
      /inconsistent state|archives are not identical|loading archive|Archive (format )?mismatch/i.test(
        aborted,
      ))
  )
    output = await run(mayMerge ? [...merge, "-ignorearchives"] : overwrite);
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
  return {
    problem: output.exitCode === 0 ? null : phrase("reason.folder-failed", { reason: reasonOf(output) }),
    isDelivered: hasDelivered(output),
  };
}
