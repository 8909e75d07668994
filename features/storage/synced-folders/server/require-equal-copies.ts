import { COMPARE_SECONDS, type FolderSettings } from "@/features/storage/synced-folders/protocol";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/**
 * For a folder whose group could start on any node, and make that copy the source (L7). An empty copy is only filled.
 * @throws ProblemError `folder.copies-differ`, or `folder.copy-is-newer` with the node that has the latest change
 */
export async function requireEqualCopies(
  run: OperationRun,
  nodes: readonly Participant[],
  { directory: path, excludes, owners }: FolderSettings,
  /** Where the group runs now. Times can mislead, so no other node is named. */
  serving: string | null,
): Promise<void> {
  await run.step(phrase("step.check-folder", { path }), {}, async () => {
    const copies = await Promise.all(
      nodes.map(async (node) => ({
        node: node.name,
        ...(await run.task(node, "folder.digest", { directory: path, excludes, owners }, COMPARE_SECONDS)),
      })),
    );
    // The folder itself is counted too.
    const digests = copies.filter(({ count }) => count > 1).map(({ buckets }) => buckets.join());
    if (new Set(digests).size <= 1) return;
    const latest = Math.max(...copies.map(({ changedAt = Number.NaN }) => changedAt));
    const latestOnes = copies.filter(({ changedAt }) => changedAt === latest);
    const newest = latestOnes.find(({ node }) => node === (serving ?? node));
    throw newest && latestOnes.every(({ buckets }) => buckets.join() === newest.buckets.join())
      ? problemError({ code: "folder.copy-is-newer", params: { path, node: newest.node } })
      : problemError({ code: "folder.copies-differ", params: { path } });
  });
}
