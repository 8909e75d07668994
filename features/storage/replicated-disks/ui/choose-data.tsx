"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { ChooseCopy } from "@/components/applications/choose-copy";
import { useDataSet } from "@/components/applications/use-data-set";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Checkbox } from "@/components/ui/field";
import { sizeText } from "@/components/ui/size-text";
import { Spinner } from "@/components/ui/spinner";
import { copiesToChoose } from "@/features/storage/replicated-disks/model/copies-to-choose";
import { CopyFacts } from "@/features/storage/replicated-disks/ui/copy-facts";
import type { DiskProps } from "@/features/storage/replicated-disks/ui/use-disk";
import { lastWriteOf } from "@/protocol/newest-files";
import { toProblem } from "@/protocol/problem";

/** Chooses the copy to keep of a disk that was changed on two nodes, or whose newest data cannot be reached. */
export function ChooseData({ clusterId, resource }: DiskProps) {
  const t = useTranslations("replicatedDisks.choose");
  const common = useTranslations("common");
  const locale = useLocale();
  const found = useDataSet(clusterId, "replicated-disk", resource);
  const disks = useCluster(clusterId)?.replicatedDisks ?? [];
  const [wantsSnapshot, setWantsSnapshot] = useState(true);
  const contents = useQuery({
    queryKey: ["copies", clusterId, resource],
    queryFn: ({ signal }) =>
      callApi("readCopies", { params: { id: clusterId, name: resource }, signal, seconds: 70 }),
    // The console refuses while the disk's state is unknown, as it is when a busy node's agent is late.
    retry: 5,
    retryDelay: 3000,
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
  if (!found) return null;
  const running = copiesToChoose(disks, resource);
  const runningOn = (place: string) => running.find(({ node }) => node === place);
  const contentOn = (place: string) => contents.data?.find(({ node }) => node === place)?.content;
  const overwrittenBy = (place: string) => running.filter(({ node }) => node !== place);
  const canSnapshot = (place: string) =>
    overwrittenBy(place).length > 0 && overwrittenBy(place).every(({ node }) => contentOn(node)?.canSnapshot);
  const isSplit = disks.some(({ name, state }) => name === resource && state === "both-changed");
  const copies = found.dataSet.copies.map((copy) => ({
    ...copy,
    writtenAt: lastWriteOf(contentOn(copy.place)),
  }));
  const request = { type: "replicated-disk.keep-data", clusterId, resource } as const;
  const hasTarget = found.application.kinds.includes("iscsi-target");
  return (
    <ChooseCopy
      clusterId={clusterId}
      application={found.application.name}
      dataSet={{ ...found.dataSet, copies }}
      intro={t(isSplit ? "changed" : "old", { disk: resource })}
      judged={(node) => ({ ...request, node })}
      draft={(node, reason) =>
        runningOn(node) && !contents.isFetching
          ? { ...request, node, snapshot: canSnapshot(node) && wantsSnapshot, reason }
          : null
      }
      details={({ place }) => {
        const copy = runningOn(place);
        if (!copy) return null;
        return (
          <>
            {copy.writtenAloneKib ? (
              <p className="text-ink-soft text-xs">
                {t("written", { size: sizeText(copy.writtenAloneKib * 1024, locale) })}
              </p>
            ) : null}
            {contents.isPending ? (
              <Spinner />
            ) : (
              <CopyFacts content={contentOn(place)} isMounted={copy.inUse} />
            )}
            {contents.error ? <ProblemView problem={toProblem(contents.error)} /> : null}
            {contents.isPending || contentOn(place) ? null : (
              <Button disabled={contents.isFetching} onClick={() => void contents.refetch()}>
                {common("retry")}
              </Button>
            )}
          </>
        );
      }}
      options={(node) => {
        if (!runningOn(node)) return <p>{t("notRunning", { node })}</p>;
        const user = overwrittenBy(node).find(({ inUse }) => inUse);
        return (
          <>
            {user ? <p>{t("otherInUse", { user: user.node, node })}</p> : null}
            {hasTarget && !runningOn(node)?.inUse ? <p className="text-warn">{t("initiators")}</p> : null}
            {canSnapshot(node) ? (
              <Checkbox
                label={t("snapshot")}
                checked={wantsSnapshot}
                onChange={(event) => setWantsSnapshot(event.target.checked)}
              />
            ) : (
              <p>{t(overwrittenBy(node).length > 0 ? "backup" : "later")}</p>
            )}
          </>
        );
      }}
    />
  );
}
