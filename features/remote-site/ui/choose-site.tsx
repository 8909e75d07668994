"use client";
import { useTranslations } from "use-intl";
import { ChooseCopy } from "@/components/applications/choose-copy";
import { useDataSet } from "@/components/applications/use-data-set";
import { useCluster } from "@/components/console/use-console";
import { endIn } from "@/features/remote-site/model/link-ends";
import { numberOf, siteCopies } from "@/features/remote-site/model/site-copies";

/** Take Over and Keep Active. Each cluster's state has only its own copy, so this combines the two. */
export function ChooseSite({ clusterId, resource }: { clusterId: string; resource: string }) {
  const t = useTranslations("remoteSite");
  const cluster = useCluster(clusterId);
  const link = cluster?.remoteLinks.find((each) => each.resource === resource);
  const peer = useCluster(link?.peerClusterId ?? clusterId);
  const found = useDataSet(clusterId, "remote-site", resource);
  if (!link || !found) return null;
  const [here, there] = [endIn(cluster, link.id, ""), endIn(peer, link.id, t("unknownSite"))];
  return (
    <ChooseCopy
      clusterId={clusterId}
      application={found.application.name}
      dataSet={{ ...found.dataSet, ...siteCopies(here, there) }}
      intro={t(here.isPresent && there.isPresent ? "choose.both" : "choose.lost")}
      draft={(place, reason) => {
        const [id, chosen, other] =
          place === here.name ? [clusterId, link, there.link] : [link.peerClusterId, there.link, link];
        if (!chosen) return null;
        const force = chosen.role === "standby" || numberOf(chosen.files) < numberOf(other?.files);
        return { type: "remote-site.switch", clusterId: id, resource: chosen.resource, force, reason };
      }}
    />
  );
}
