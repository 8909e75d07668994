import { existsSync } from "node:fs";
import { readdir, rmdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { removeTrees } from "@/agent/remove-trees";
import type { Executor } from "@/agent/tasks/task-context";
import { CURRENT_MARK, withClusterCopy } from "@/features/service-protection/agent/cluster-copy";
import { RETURNED_MARK } from "@/features/service-protection/agent/hand-back";
import { removeKept } from "@/features/service-protection/agent/kept-data";
import { readMode, readRecord, removeRecord } from "@/features/service-protection/agent/records";
import { isSynced, SYNCED_ROOT } from "@/features/service-protection/model/synced-store";

const wasUsed = (copy: string) => [CURRENT_MARK, RETURNED_MARK].some((mark) => existsSync(join(copy, mark)));

export const discardCopy: Executor<"service.discard-copy"> = async ({ service }) => {
  if (isSynced(service)) {
    // With what Unison has left beside it.
    const folder = dirname(service.directory);
    if (dirname(folder) === SYNCED_ROOT && !wasUsed(service.directory)) await removeTrees(folder);
    return {};
  }
  return withClusterCopy(service, async (onDisk) => {
    if (wasUsed(onDisk)) return {};
    await removeTrees(...(await readdir(onDisk)).map((name) => join(onDisk, name)));
    await rmdir(service.directory);
    return {};
  });
};

export const releaseOriginal: Executor<"service.release-original"> = async ({ id }) => {
  const record = await readRecord(id);
  if (record) await removeKept(record, ["original", "covered"]);
  if ((await readMode(id)) === null) await removeRecord(id);
  return {};
};
