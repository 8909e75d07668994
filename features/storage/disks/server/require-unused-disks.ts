import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { claimsOf } from "@/features/storage/disks/model/claims";
import { requireNoOtherUse } from "@/features/storage/disks/model/use-elsewhere";
import { problemError } from "@/protocol/phrase";
import type { WantedDisk } from "@/protocol/wanted-disk";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** Asks all nodes and the cluster's configuration. */
export type RequireUnusedDisks = (
  run: OperationRun,
  parts: Pick<ExecutorParts, "definitions" | "stateOf">,
  clusterId: string,
  disks: readonly WantedDisk[],
) => Promise<void>;

export const requireUnusedDisks: RequireUnusedDisks = async (
  run,
  { definitions, stateOf },
  clusterId,
  wanted,
) => {
  const { definition } = await definitions.load(clusterId);
  const cluster = stateOf(clusterId);
  if (!cluster) throw new Error("a stored cluster has a state");
  const nodes = await Promise.all(
    participantsOf(definition).map(async (participant) => {
      const node = participant.name;
      if (run.isConnected(participant)) {
        const { disks, sbd } = await run.task(participant, "host.report", {});
        return { node, disks, sbd };
      }
      // A third node that is down must not delay the repair of a disk.
      if (cluster.nodes[node]?.state === "down" && !wanted.some(({ hasData }) => hasData))
        return { node, disks: [] };
      throw problemError({ code: "disk.needs-node", params: { node } });
    }),
  );
  const claims = claimsOf(
    cluster,
    Object.fromEntries(
      fenceDevicesOf(definition).map(({ name, parameters }) => [name, parameters.devices ?? ""]),
    ),
    nodes.flatMap(({ sbd }) => sbd?.disks ?? []),
  );
  for (const disk of wanted) requireNoOtherUse(disk, nodes, claims);
};
