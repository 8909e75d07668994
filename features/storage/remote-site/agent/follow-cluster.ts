import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import { acceptFrom, forgetLinks } from "@/features/storage/remote-site/agent/link-keys";
import { linkedDisks } from "@/features/storage/remote-site/compiler/site-tickets";

export const siteFollower: ClusterFollower = {
  async follow(cluster) {
    const ends = linkedDisks(cluster);
    await forgetLinks((id) => !ends.some(({ link }) => link.id === id));
    for (const { disk, link } of ends)
      await acceptFrom(disk, link.id, link.role === "standby" ? link.peers : []);
  },
  leave: () => forgetLinks(() => true),
};
