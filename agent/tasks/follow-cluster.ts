import type { Following } from "@/agent/feature-agent";
import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import type { Executor } from "@/agent/tasks/task-context";
import { readCib } from "@/compiler/cib-model/read";
import { agentFeatures } from "@/features/agent";
import { inKindOrder } from "@/protocol/application-kind";
import { mergedParts } from "@/protocol/feature-list";

const clusterFollowers = inKindOrder<Following>(mergedParts(agentFeatures, "followers"));

export const followCluster: Executor<"cluster.follow"> = async (
  { node, nodes, configuration: xml },
  context,
) => {
  const { configuration } = readCib(`<cib>${xml}</cib>`);
  await withEachFollower(({ follow }) => follow({ node, nodes, configuration }, context.remainingMs()));
  return {};
};

export const leaveApplications = (timeoutMs: number): Promise<void> =>
  withEachFollower(({ leave }) => leave(timeoutMs));

/** One feature's failure must not leave another's keys behind. Throws the first failure when all have ended. */
async function withEachFollower(work: (follower: ClusterFollower) => Promise<void>): Promise<void> {
  const followers = Object.values(clusterFollowers).filter((each) => "follow" in each);
  for (const outcome of await Promise.allSettled(followers.map(work)))
    if (outcome.status === "rejected") throw outcome.reason;
}
