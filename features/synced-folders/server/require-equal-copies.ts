import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { FolderSettings } from "@/features/synced-folders/protocol";
import { TASK_S } from "@/features/synced-folders/server/connect-nodes";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/** Whether the node that serves now stays the source. An import takes a group with a new name offline. */
export function keepsRunning(group: string, after: Definition, state: ClusterState | null): boolean {
  const wanted = groupsOf(after).find(({ name, online }) => name === group && online);
  return wanted?.resources.some(({ name }) => state?.resources[name]?.state === "online") ?? false;
}

/**
 * For a folder whose group could start on any node, and make that copy the source (L7). An empty copy is only filled.
 * @throws ProblemError `folder.copies-differ`
 */
export async function requireEqualCopies(
  run: OperationRun,
  nodes: readonly Participant[],
  { directory: path, excludes, owners }: FolderSettings,
): Promise<void> {
  await run.step(phrase("step.check-folder", { path }), {}, async () => {
    const copies = await Promise.all(
      nodes.map((node) => run.task(node, "folder.digest", { directory: path, excludes, owners }, TASK_S)),
    );
    // The folder itself is counted too.
    const digests = copies.filter(({ count }) => count > 1).map(({ buckets }) => buckets.join());
    if (new Set(digests).size > 1) throw problemError({ code: "folder.copies-differ", params: { path } });
  });
}
