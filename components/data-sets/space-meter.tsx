"use client";
import { useLocale, useTranslations } from "use-intl";
import { useNodeReports } from "@/components/console/use-node-reports";
import { type DataItem, spaceOf } from "@/components/data-sets/data-items";
import { Meter } from "@/components/ui/meter";
import { sizeText } from "@/components/ui/size-text";

/** How full the file system is that holds the data on a node. Nothing if that is unknown. */
export function SpaceMeter({
  clusterId,
  item,
  node,
}: {
  clusterId: string;
  item: DataItem;
  node: string | null;
}) {
  const t = useTranslations("applicationData.picture");
  const locale = useLocale();
  const report = useNodeReports(clusterId).find((each) => each.node === node)?.report;
  const space = spaceOf(item, report?.fileSystems ?? []);
  if (!space || space.size === 0) return null;
  const { size, free, mountPoint } = space;
  return (
    <span
      data-space
      title={t("fileSystem", { mountPoint })}
      className="flex flex-col gap-0.5 text-ink-soft text-xs"
    >
      <Meter percent={(1 - free / size) * 100} />
      {t("free", { free: sizeText(free, locale), size: sizeText(size, locale) })}
    </span>
  );
}
