import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";

/** Role and term are facts about the data: only a switch of sites changes them. */
export const siteClaims: FindClaims = (definition) =>
  clusterDisksOf(definition).flatMap((disk): Claim[] => {
    const link = settingsOf(disk, remoteSiteJob);
    if (!link) return [];
    return [
      {
        kind: "remote-site",
        id: link.id,
        groups: [disk.group],
        data: disk.resource,
        essentials: {},
        facts: `${link.role} ${link.term}`,
        reserved: ["create", "delete"],
      },
    ];
  });
