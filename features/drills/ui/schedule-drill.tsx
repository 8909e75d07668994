"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { HOUR_MS } from "@/common/time-units";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { localText } from "@/components/forms/local-text";
import { ProblemView } from "@/components/operation/problem-view";
import type { Place } from "@/components/place/place";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Field, Input, Select } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import { drillEverySchema } from "@/features/drills/protocol";
import { confirmationOf, planOf } from "@/features/drills/ui/drill-draft";
import { DrillFields } from "@/features/drills/ui/drill-fields";
import { schedulesKey } from "@/features/drills/ui/drill-queries";
import { useDrillDraft } from "@/features/drills/ui/use-drill-draft";
import type { ClusterState } from "@/protocol/console-state";

/** A drill that is to run by itself, once or again and again. Whether it may is asked when it is due. */
export function ScheduleDrill({ clusterId, about }: { clusterId: string; about: Place | null }) {
  const cluster = useCluster(clusterId);
  return cluster ? <Form cluster={cluster} about={about} /> : null;
}

function Form({ cluster, about }: { cluster: ClusterState; about: Place | null }) {
  const t = useTranslations("drills");
  const dialogs = useTranslations("dialogs");
  const [draft, setDraft] = useDrillDraft(cluster, about);
  const [when, setWhen] = useState(() => localText(Date.now() + HOUR_MS));
  const [every, setEvery] = useState<(typeof drillEverySchema.options)[number]>("once");
  const at = new Date(when).getTime();
  const past = !(at > Date.now());
  const plan = planOf(draft);
  const confirmName = confirmationOf(draft);
  const wanted =
    plan !== null && confirmName !== undefined && !past ? { plan, at, every, confirmName } : null;
  const schedule = useConfirmedChange(schedulesKey(cluster.id), async (body: NonNullable<typeof wanted>) => {
    await callApi("scheduleDrill", { params: { id: cluster.id }, body });
    closeDialog();
  });
  const send = () => {
    if (wanted) void schedule.send(wanted);
  };
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("scheduleTitle", { name: cluster.name })}
      width="large"
      footer={
        <>
          <Button look="primary" disabled={!wanted || schedule.isPending} onClick={send}>
            {t("keep")}
          </Button>
          <Button onClick={closeDialog}>{dialogs("cancel")}</Button>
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
        <div className="grid grid-cols-2 gap-3">
          <Field label={t("when")} error={past ? t("whenPast") : undefined}>
            <Input type="datetime-local" value={when} onChange={(event) => setWhen(event.target.value)} />
          </Field>
          <Field label={t("every")}>
            <Select value={every} onChange={(event) => setEvery(event.target.value as typeof every)}>
              {drillEverySchema.options.map((each) => (
                <option key={each} value={each}>
                  {t(`everyOf.${each}`)}
                </option>
              ))}
            </Select>
          </Field>
        </div>
        <DrillFields cluster={cluster} draft={draft} onChange={setDraft} />
        {schedule.problem ? <ProblemView problem={schedule.problem} /> : null}
        {/* Enter in a field commits, as the button does. */}
        <button type="submit" className="sr-only" tabIndex={-1} aria-hidden>
          {t("keep")}
        </button>
      </form>
    </Dialog>
  );
}
