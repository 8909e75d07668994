"use client";
import { useTranslations } from "use-intl";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { closeDialog } from "@/components/verbs/dialog-request";
import { VerbButton } from "@/components/verbs/verb-button";
import { DiskPicture } from "@/features/storage/disks/ui/disk-picture";

/** The first question about a new disk. The dialog of the chosen kind asks the rest. */
export function NewClusterDisk({ clusterId }: { clusterId: string }) {
  const t = useTranslations("storage.create");
  const cancel = useTranslations("dialogs")("cancel");
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title")}
      width="medium"
      footer={<Button onClick={closeDialog}>{cancel}</Button>}
    >
      <p className="mb-3">{t("question")}</p>
      <div className="grid grid-cols-2 gap-3 max-md:grid-cols-1">
        {(["replicated", "shared"] as const).map((kind) => (
          <section key={kind} className="flex flex-col gap-2 rounded border border-line p-3">
            <DiskPicture kind={kind} />
            <h3 className="font-semibold">{t(`${kind}.title`)}</h3>
            <p className="flex-1 text-ink-soft">{t(`${kind}.text`)}</p>
            <VerbButton id={`new-${kind}-disk`} on={{ kind: "storage", clusterId }} look="primary" />
          </section>
        ))}
      </div>
    </Dialog>
  );
}
