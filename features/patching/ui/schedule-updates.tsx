"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { HOUR_MS } from "@/common/time-units";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { localText } from "@/components/forms/local-text";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Field, Input } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { closeDialog } from "@/components/verbs/dialog-request";
import type { UpdateScope, UpdateWindow } from "@/features/patching/protocol";
import { ScopeField } from "@/features/patching/ui/scope-field";
import { toProblem } from "@/protocol/problem";

const HOURS_MAX = 24;

/** Two o'clock in the night that comes next. */
function tonight(): number {
  const at = new Date();
  at.setHours(at.getHours() < 2 ? 2 : 26, 0, 0, 0);
  return at.getTime();
}

/** Schedules updates for an update period, and shows the scheduled one. */
export function ScheduleUpdates({ clusterId }: { clusterId: string }) {
  const t = useTranslations("patching.schedule");
  const cancel = useTranslations("dialogs")("cancel");
  const cluster = useCluster(clusterId);
  const [scope, setScope] = useState<UpdateScope>("security");
  const [begin, setBegin] = useState(() => localText(tonight()));
  const [hours, setHours] = useState(3);
  const key = ["update-window", clusterId];
  const { data, error } = useQuery({
    queryKey: key,
    queryFn: ({ signal }) => callApi("getUpdateWindow", { params: { id: clusterId }, signal }),
  });
  const schedule = useConfirmedChange(key, (body: Omit<UpdateWindow, "by">) =>
    callApi("setUpdateWindow", { params: { id: clusterId }, body }),
  );
  const remove = useConfirmedChange(key, () => callApi("removeUpdateWindow", { params: { id: clusterId } }));
  const from = new Date(begin).getTime();
  const isPast = !(from > Date.now());
  const send = () => {
    if (isPast || Number.isNaN(hours)) return;
    void schedule.send({ updates: scope, from, to: from + hours * HOUR_MS });
  };
  const problem = schedule.problem ?? remove.problem ?? (error && toProblem(error));
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title", { cluster: cluster?.name ?? "" })}
      footer={
        <>
          <Button
            look="primary"
            disabled={isPast || Number.isNaN(hours) || schedule.isPending}
            onClick={send}
          >
            {t("action")}
          </Button>
          <Button onClick={closeDialog}>{cancel}</Button>
        </>
      }
    >
      <form
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        <p>{t("intro")}</p>
        {data?.window ? (
          <Scheduled window={data.window} onRemove={() => void remove.send(undefined)} />
        ) : null}
        <ScopeField value={scope} onChange={setScope} />
        <div className="grid grid-cols-2 items-start gap-3">
          <Field label={t("from")} error={isPast ? t("past") : undefined}>
            <Input type="datetime-local" value={begin} onChange={(event) => setBegin(event.target.value)} />
          </Field>
          <NumberField
            label={t("hours")}
            value={hours}
            min={1}
            max={HOURS_MAX}
            error={`1–${HOURS_MAX}`}
            onChange={setHours}
          />
        </div>
        {problem ? <ProblemView problem={problem} /> : null}
        {/* Enter in a field commits, as the button does. */}
        <button type="submit" className="sr-only" tabIndex={-1} aria-hidden>
          {t("action")}
        </button>
      </form>
    </Dialog>
  );
}

function Scheduled({
  window: { updates, from, to, by },
  onRemove,
}: {
  window: UpdateWindow;
  onRemove: () => void;
}) {
  const t = useTranslations("patching");
  const instant = useInstant();
  const scope = t(`scope.${updates}`);
  return (
    <p
      data-update-window
      className="flex flex-wrap items-center gap-3 rounded border border-line bg-raised p-2"
    >
      <span className="min-w-64 flex-1">
        {t("schedule.planned", { scope, from: instant(from), to: instant(to), by })}
      </span>
      <Button onClick={onRemove}>{t("schedule.remove")}</Button>
    </p>
  );
}
