import { farmsOf } from "@/features/load-balancing/compiler/read-farms";
import { packageOf } from "@/features/load-balancing/server/farm-steps";
import type { FeatureLifecycle } from "@/server/operations/engine/commander";
import { installOn } from "@/server/operations/steps/on-all-nodes";

const FOLLOWED = { nothing: "A farm's servers are part of the definition, and `farmsOnNodes` adapts them." };
const STOPPED = { nothing: "The resource agent removes what it made when it stops." };

export const farmLifecycle: FeatureLifecycle = {
  addNode: { nothing: "A node becomes a server only when the farm's settings name it." },
  evictNode: FOLLOWED,
  cleanEvictedServer: STOPPED,
  async replaceServer(run, _parts, { after, node }) {
    const own = farmsOf(after).filter(({ servers }) => servers.some((each) => each.node === node.name));
    if (own.length > 0)
      await installOn(run, [node], [...new Set(own.map(({ mechanism }) => packageOf[mechanism]))]);
    return undefined;
  },
  changeAddresses: FOLLOWED,
  maintenance: { nothing: "The servers check each other without Pacemaker's monitors." },
  destroy: STOPPED,
  release: { nothing: "A farm does not need the console." },
  restoreApplication: { nothing: "The resource agent makes everything when it starts." },
  deleteApplication: STOPPED,
};
