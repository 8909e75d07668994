"use client";
import { useId, useState } from "react";
import { useTranslations } from "use-intl";
import { HOUR_MS } from "@/common/time-units";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { localText } from "@/components/forms/local-text";
import { ProblemView } from "@/components/operation/problem-view";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Checkbox, Field, Input } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { closeDialog } from "@/components/verbs/dialog-request";
import {
  LONGEST_WINDOW_MINUTES,
  REASON_MAX,
  type WindowRequest,
} from "@/features/maintenance-windows/protocol";
import { WindowList, windowsKey } from "@/features/maintenance-windows/ui/window-list";

/** Adds a maintenance window, and lists the cluster's windows. */
export function WindowsDialog({ clusterId }: { clusterId: string }) {
  const t = useTranslations("maintenanceWindows");
  const form = useId();
  const cluster = useCluster(clusterId);
  const [isNow, setNow] = useState(true);
  const [begin, setBegin] = useState(() => localText(Date.now() + HOUR_MS));
  const [minutes, setMinutes] = useState(60);
  const [reason, setReason] = useState("");
  const [unmanaged, setUnmanaged] = useState(false);
  const add = useConfirmedChange(windowsKey(clusterId), (body: WindowRequest) =>
    callApi("addMaintenanceWindow", { params: { id: clusterId }, body }),
  );
  const from = isNow ? null : new Date(begin).getTime();
  const isPast = from !== null && !(from > Date.now());
  const isReady = !isPast && !Number.isNaN(minutes) && add.ready;
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title", { cluster: cluster?.name ?? "" })}
      footer={
        <>
          <Button look="primary" type="submit" form={form} disabled={!isReady}>
            {t(isNow ? "start" : "schedule")}
          </Button>
          <Button onClick={closeDialog}>{t("close")}</Button>
        </>
      }
    >
      <form
        id={form}
        className="mb-3 flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) void add.send({ from, minutes, reason: reason.trim(), unmanaged });
        }}
      >
        <p>{t("intro")}</p>
        <Checkbox label={t("now")} checked={isNow} onChange={(event) => setNow(event.target.checked)} />
        <div className="grid grid-cols-2 items-start gap-3">
          {isNow ? null : (
            <Field label={t("from")} error={isPast ? t("past") : undefined}>
              <Input type="datetime-local" value={begin} onChange={(event) => setBegin(event.target.value)} />
            </Field>
          )}
          <NumberField
            label={t("minutes")}
            value={minutes}
            min={1}
            max={LONGEST_WINDOW_MINUTES}
            error={`1–${LONGEST_WINDOW_MINUTES}`}
            onChange={setMinutes}
          />
        </div>
        <Field label={t("reason")}>
          <Input value={reason} maxLength={REASON_MAX} onChange={(event) => setReason(event.target.value)} />
        </Field>
        <Checkbox
          label={t("unmanaged")}
          checked={unmanaged}
          onChange={(event) => setUnmanaged(event.target.checked)}
        />
        <p className={unmanaged ? "text-warn" : "text-ink-soft"}>
          {t(unmanaged ? "unmanagedHint" : "managedHint")}
        </p>
        {add.problem ? <ProblemView problem={add.problem} /> : null}
      </form>
      <WindowList clusterId={clusterId} />
    </Dialog>
  );
}
