import { revisionOf, type Stand, type WebCluster } from "@/e2e/stand";
import type { Edit } from "@/protocol/edit";

/** Applies edits to a cluster's definition and waits until they have succeeded. */
export async function changeDefinition(stand: Stand, cluster: WebCluster, edits: Edit[]): Promise<void> {
  const expectedRevision = await revisionOf(stand, cluster);
  await stand.client.operate({
    type: "configuration.change",
    clusterId: cluster.id,
    expectedRevision,
    edits,
  });
}
