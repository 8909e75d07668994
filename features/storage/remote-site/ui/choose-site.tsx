"use client";
import { useTranslations } from "use-intl";
import { ChooseCopy } from "@/components/applications/choose-copy";
import { isChoosable } from "@/components/applications/copy-advice";
import { NewestFileList } from "@/components/applications/newest-file-list";
import { useDataSet } from "@/components/applications/use-data-set";
import { useCluster } from "@/components/console/use-console";
import { Spinner } from "@/components/ui/spinner";
import { endIn } from "@/features/storage/remote-site/model/link-ends";
import { numberOf, siteCopies } from "@/features/storage/remote-site/model/site-copies";
import { useSiteFiles } from "@/features/storage/remote-site/ui/use-site-files";
import type { DataCopy } from "@/protocol/application";
import { lastWriteOf } from "@/protocol/newest-files";

/** Any other site starts from the copy that it has received, or cannot be chosen. */
const keepsOwnFiles = (copy: DataCopy): boolean => isChoosable(copy) && copy.behindSince === null;

/** Take Over and Keep Active. Each cluster's state has only its own copy, so this combines the two. */
export function ChooseSite({ clusterId, resource }: { clusterId: string; resource: string }) {
  const t = useTranslations("remoteSite");
  const cluster = useCluster(clusterId);
  const link = cluster?.remoteLinks.find((each) => each.resource === resource);
  const { id: linkId = "", peerClusterId = clusterId } = link ?? {};
  const peer = useCluster(peerClusterId);
  const found = useDataSet(clusterId, "remote-site", resource);
  const [here, there] = [endIn(cluster, linkId, ""), endIn(peer, linkId, t("unknownSite"))];
  const filesHere = useSiteFiles(clusterId, here);
  const filesThere = useSiteFiles(peerClusterId, there);
  if (!link || !found) return null;
  const ownFilesOf = (copy: DataCopy) =>
    keepsOwnFiles(copy) ? (copy.place === here.name ? filesHere : filesThere) : null;
  const { copies, needsChoice } = siteCopies(here, there);
  const dated = copies.map((copy) => ({
    ...copy,
    writtenAt: copy.writtenAt ?? lastWriteOf(ownFilesOf(copy)?.files),
  }));
  return (
    <ChooseCopy
      clusterId={clusterId}
      application={found.application.name}
      dataSet={{ ...found.dataSet, copies: dated, needsChoice }}
      intro={t(here.isPresent && there.isPresent ? "choose.both" : "choose.lost")}
      details={(copy) => {
        const own = ownFilesOf(copy);
        return own && (own.isPending ? <Spinner /> : <NewestFileList files={own.files} />);
      }}
      draft={(place, reason) => {
        const [id, chosen, other] =
          place === here.name ? [clusterId, link, there.link] : [peerClusterId, there.link, link];
        if (!chosen) return null;
        const force =
          chosen.role === "standby" || chosen.isWaiting || numberOf(chosen.files) < numberOf(other?.files);
        return { type: "remote-site.switch", clusterId: id, resource: chosen.resource, force, reason };
      }}
    />
  );
}
