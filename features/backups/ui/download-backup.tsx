"use client";
import { useTranslations } from "use-intl";
import { Act } from "@/components/people/act";
import { saveFile } from "@/components/ui/save-file";
import { type Backup, backupProtocol } from "@/features/backups/protocol";
import { useBackupChange } from "@/features/backups/ui/backup-queries";
import { ProblemError } from "@/protocol/problem";

/** Not a link: the console may first ask for the password. */
export function DownloadBackup({ id, file }: Pick<Backup, "id" | "file">) {
  const t = useTranslations("backups");
  const download = useBackupChange(async () => {
    const answer = await fetch(backupProtocol.api.downloadBackup.path.replace("{id}", id));
    if (!answer.ok) throw new ProblemError(await answer.json());
    saveFile(await answer.blob(), file.split("/").at(-1) ?? "");
  });
  return <Act change={download} asked={undefined} look="plain" label={t("download")} />;
}
