"use client";
import { useTranslations } from "use-intl";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { useInstant } from "@/components/i18n/use-instant";
import { DialogButton } from "@/components/verbs/dialog-button";
import type { RemoteLink } from "@/features/storage/remote-site/protocol";
import { timeOf } from "@/features/storage/snapshots/protocol";
import type { ClusterState } from "@/protocol/console-state";

/** The files that a site has kept from when the other site's were chosen. */
export function KeptFileList({
  cluster,
  link: { resource, kept = [] },
}: {
  cluster: ClusterState;
  link: RemoteLink;
}) {
  const t = useTranslations("remoteSite.kept");
  const instant = useInstant();
  return kept.map(({ folder, path, isMoved }) => {
    const values = { site: cluster.name, at: instant(timeOf(folder)), path };
    const form = (
      <ReasonForm
        title={t("title", values)}
        action={t("action")}
        draft={(reason) => ({
          type: "remote-site.delete-kept-files",
          clusterId: cluster.id,
          resource,
          folder,
          reason,
        })}
      >
        <p>{t(isMoved ? "deleteMoved" : "deleteInPlace", values)}</p>
      </ReasonForm>
    );
    return (
      <div key={folder} className="flex flex-wrap items-center gap-2">
        <p className="min-w-0 break-words">{t(isMoved ? "moved" : "inPlace", values)}</p>
        <DialogButton kind="kept-files" element={form}>
          {t("action")}
        </DialogButton>
      </div>
    );
  });
}
