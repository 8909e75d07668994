import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { acceptFrom, forgetLinks } from "@/features/storage/remote-site/agent/link-keys";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";

export const siteFollower: ClusterFollower = {
  async follow(cluster) {
    const ends = clusterDisksOf(cluster).flatMap((disk) => {
      const link = settingsOf(disk, remoteSiteJob);
      return link ? [{ disk, link }] : [];
    });
    await forgetLinks((id) => !ends.some(({ link }) => link.id === id));
    for (const { disk, link } of ends)
      await acceptFrom(disk, link.id, link.role === "standby" ? link.peers : []);
  },
  leave: () => forgetLinks(() => true),
};
