import { applicationsOf } from "@/compiler/applications/applications";
import type { NewDisk } from "@/features/service-protection/server/storage";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { Rollback } from "@/server/operations/engine/rollback";

/** The rollback erases the disk only after the service has left it, because until then it may have the newest data (L4). */
export async function makeDisk(
  { perform, definitions }: ExecutorParts,
  clusterId: string,
  disk: NewDisk,
  rollback: Rollback,
): Promise<void> {
  const { name } = disk;
  rollback.add(async () => {
    const { definition } = await definitions.load(clusterId);
    const made = applicationsOf(definition).find((each) => each.name === name);
    // A node that was away could not remove its volume or file.
    if (!made)
      return perform("undo set-up", { type: "cluster-disk.undo", clusterId, name }).catch((thrown) => {
        if (toProblem(thrown).code !== "disk.nothing-unfinished") throw thrown;
      });
    if (made.kinds.includes("service"))
      throw problemError({ code: "protection.stop-first", params: { group: name } });
    await perform("undo disk", {
      type: "application.delete",
      clusterId,
      application: name,
      groups: made.groups,
      data: "erase",
      confirmName: name,
    });
  });
  await perform("disk", { ...disk, clusterId });
}
