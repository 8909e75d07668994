import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { Site } from "@/features/storage/remote-site/server/site";
import { problemError } from "@/protocol/phrase";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** A snapshot also contains the term and the received copies of its time. A rollback must not bring them back (L7). */
export const termRecords = {
  requireAllowed(disk: ClusterDisk): void {
    if (settingsOf(disk, remoteSiteJob)?.role === "standby")
      throw problemError({ code: "site.standby-rollback", params: { disk: disk.resource } });
  },
  async save(
    run: OperationRun,
    parts: ExecutorParts,
    clusterId: string,
    disk: ClusterDisk,
  ): Promise<() => Promise<void>> {
    if (!settingsOf(disk, remoteSiteJob)) return async () => {};
    const site = await Site.find(run, parts, { clusterId, resource: disk.resource });
    // A disk that cannot be mounted may need the rollback most.
    const files = await run.once("term", () => site.readTerm().catch(() => null));
    return async () => {
      if (!files) return;
      // The console may see the mount later than the node that waited for it.
      await site.awaitDisk();
      await site.writeTerm(files);
    };
  },
};
