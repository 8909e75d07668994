"use client";
import { useTranslations } from "use-intl";
import type { Template } from "@/features/application-templates/templates/template";
import { isInDirectory } from "@/protocol/unmounted-data";

/** What the administrator must do so that the data is on the disk at `mountPoint`. */
export function DiskAdvice({
  data,
  mountPoint,
  canCopy,
}: {
  data: NonNullable<Template["data"]>;
  mountPoint: string;
  /** The check of the nodes offers the copy. */
  canCopy: boolean;
}) {
  const t = useTranslations("application");
  const { mountPoint: directory, isFixed, parameter, setting } = data;
  if (!directory || isFixed) return null;
  const isChecked = parameter !== undefined || setting !== undefined;
  return (
    <>
      {isChecked || isInDirectory(directory, mountPoint) ? null : (
        <p className="text-warn">{t("dataElsewhere", { directory, mountPoint })}</p>
      )}
      {canCopy ? null : <p className="text-ink-soft text-xs">{t("copyData", { directory })}</p>}
    </>
  );
}
