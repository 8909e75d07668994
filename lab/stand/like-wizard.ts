import type { ConsoleClient } from "@/lab/stand/console-client";
import type { ClusterPlanInput } from "@/protocol/cluster-plan";
import type { Secrets } from "@/protocol/definition";
import { profileTiming } from "@/protocol/timing-profile";

/** Tests the plan's fence devices, and adds what New Cluster sends unless a person chooses otherwise. */
export async function likeWizard(
  client: ConsoleClient,
  plan: ClusterPlanInput,
  secrets: Secrets,
): Promise<ClusterPlanInput> {
  const { nodes, fencing } = plan;
  const serverIds = nodes.map(({ serverId }) => serverId);
  await client.operate({
    type: "fencing.check",
    clusterId: null,
    serverIds,
    devices: fencing.devices ?? [],
    secrets,
  });
  return {
    timing: profileTiming("lan-safe", nodes.length),
    ...plan,
    fencing: { ...fencing, fitDelay: true },
  };
}
