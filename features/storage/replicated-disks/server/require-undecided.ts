import { undecidedStates } from "@/features/storage/replicated-disks/protocol";
import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";

/** The volumes of a disk whose data a person must choose. @throws ProblemError `disk.state-unknown` | `disk.nothing-to-choose` */
export function requireUndecided(
  cluster: ClusterState | null | undefined,
  disk: string,
): ClusterState["replicatedDisks"] {
  const volumes = (cluster?.replicatedDisks ?? []).filter(({ name }) => name === disk);
  if (volumes.some(({ state }) => undecidedStates.includes(state))) return volumes;
  const isKnown =
    volumes.length > 0 && volumes.every(({ state }) => state !== "unknown" && state !== "alone");
  throw problemError({ code: isKnown ? "disk.nothing-to-choose" : "disk.state-unknown", params: { disk } });
}
