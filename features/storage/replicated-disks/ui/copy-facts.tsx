"use client";
import { useTranslations } from "use-intl";
import { NewestFileList } from "@/components/applications/newest-file-list";
import { useInstant } from "@/components/i18n/use-instant";
import type { CopyContent } from "@/features/storage/replicated-disks/protocol";

/** When a copy was put into use, and its newest files. */
export function CopyFacts({
  content,
  isMounted,
}: {
  content: CopyContent | null | undefined;
  isMounted: boolean;
}) {
  const t = useTranslations("replicatedDisks.choose");
  const instant = useInstant();
  return (
    <div className="my-1 text-ink-soft text-xs">
      {content?.mountedAt ? <p>{t("mountedAt", { at: instant(content.mountedAt) })}</p> : null}
      <NewestFileList files={content} />
      {content?.lastChanged && !isMounted ? <p>{t("notReplayed")}</p> : null}
    </div>
  );
}
