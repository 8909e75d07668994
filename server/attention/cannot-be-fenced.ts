import type { ClusterState } from "@/protocol/console-state";
import type { Situation } from "@/server/attention/situation";
import { nodesNotCovered } from "@/server/clusters/unfenceable";

type Device = ClusterState["fencing"]["devices"][string];

/** Whether Pacemaker has nothing to fence a lost node with, so that waiting is pointless. */
export function cannotBeFenced(node: string, { cluster, definition }: Situation): boolean {
  const { enabled, devices } = cluster.fencing;
  const tried = Object.values(devices).filter(isEnabled);
  return enabled === true && nodesNotCovered(definition, tried).includes(node);
}

/** Pacemaker also tries a device that has failed or is not started, such as one that ran on the lost node. */
const isEnabled = ({ reason }: Device): boolean =>
  reason?.code !== "reason.taken-offline" && reason?.code !== "reason.not-configured";
