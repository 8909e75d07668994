import type { ClusterState } from "@/protocol/console-state";
import { patchBetween, patched } from "@/protocol/state-patch";

/**
 * `merged`, but with the parts of `previous` that did not change, so that browsers' patches and the history need not compare
 * them again. It is `previous` itself if only `heardAt` moved: browsers get that with the pulse.
 */
export function nextState(previous: ClusterState | null, merged: ClusterState): ClusterState {
  // A new revision may also change the order of members, which a patch does not say.
  if (previous?.revision !== merged.revision) return merged;
  const patch = patchBetween(previous, { ...merged, heardAt: previous.heardAt });
  if (!patch) return previous;
  return patched(previous, { ...patch, set: { ...patch.set, heardAt: merged.heardAt } }) as ClusterState;
}
