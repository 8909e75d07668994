"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { useDangerName } from "@/components/operation/use-danger-name";
import { Act } from "@/components/people/act";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Checkbox } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import { type EmergencyKind, emergencyKindSchema } from "@/protocol/danger";

/** An owner chooses the dangers that do not wait for a second person. */
export function ChooseEmergencies({ clusterId }: { clusterId: string }) {
  const t = useTranslations("approval");
  const name = useDangerName();
  const cluster = useCluster(clusterId);
  const [edited, setEdited] = useState<EmergencyKind[] | null>(null);
  const chosen = edited ?? cluster?.emergencies ?? [];
  const isSaved = chosen.join() === cluster?.emergencies.join();
  const save = useConfirmedChange(["approval"], (dangers: EmergencyKind[]) =>
    callApi("setEmergencies", { params: { id: clusterId }, body: { dangers } }),
  );
  const set = (kind: EmergencyKind, on: boolean) =>
    setEdited(emergencyKindSchema.options.filter((each) => (each === kind ? on : chosen.includes(each))));
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("emergency.chooseTitle", { cluster: cluster?.name ?? "" })}
      width="large"
      footer={<Button onClick={closeDialog}>{t("close")}</Button>}
    >
      <div className="flex flex-col gap-3">
        <p>{t("emergency.chooseText")}</p>
        {cluster?.approval === false ? <p role="note">{t("emergency.approvalOff")}</p> : null}
        <fieldset className="gap-x-6 md:columns-2">
          <legend className="sr-only">{t("dangers")}</legend>
          {emergencyKindSchema.options.map((kind) => (
            <div key={kind} className="break-inside-avoid py-0.5">
              <Checkbox
                label={name(kind)}
                checked={chosen.includes(kind)}
                onChange={({ target }) => set(kind, target.checked)}
              />
            </div>
          ))}
        </fieldset>
        <Act
          change={save}
          asked={chosen}
          look="primary"
          label={t("emergency.save")}
          disabled={isSaved}
          done={save.isSuccess && isSaved ? t("emergency.saved") : null}
        />
      </div>
    </Dialog>
  );
}
