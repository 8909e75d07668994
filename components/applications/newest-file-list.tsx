"use client";
import { useTranslations } from "use-intl";
import { useInstant } from "@/components/i18n/use-instant";
import type { NewestFiles } from "@/protocol/newest-files";

export function NewestFileList({ files }: { files: NewestFiles | null | undefined }) {
  const t = useTranslations("applicationData.copy");
  const instant = useInstant();
  return (
    <div className="text-ink-soft text-xs">
      {files?.lastChanged?.length === 0 ? null : (
        <p>{t(!files?.lastChanged ? "filesUnknown" : files.isPartial ? "someFiles" : "files")}</p>
      )}
      <ul className="break-all pl-3">
        {files?.lastChanged?.map(({ path, at }) => (
          <li key={path}>
            {instant(at)} · {path}
          </li>
        ))}
      </ul>
    </div>
  );
}
