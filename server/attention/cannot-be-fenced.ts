import type { ClusterState } from "@/protocol/console-state";
import { canFence } from "@/protocol/fencing";
import type { Situation } from "@/server/attention/situation";
import { unfenceable } from "@/server/clusters/unfenceable";

type Device = ClusterState["fencing"]["devices"][string];

/** Whether Pacemaker has nothing to fence a lost node with, so that waiting is pointless. */
export function cannotBeFenced(node: string, { cluster, definition }: Situation): boolean {
  const { enabled, devices } = cluster.fencing;
  return (
    unfenceable(definition, enabled, devices).includes(node) &&
    !Object.values(devices).some((each) => canFence(each.plugs, node) && isEnabled(each))
  );
}

/** Pacemaker also tries a device that has failed or is not started, such as one that ran on the lost node. */
const isEnabled = ({ reason }: Device): boolean =>
  reason?.code !== "reason.taken-offline" && reason?.code !== "reason.not-configured";
