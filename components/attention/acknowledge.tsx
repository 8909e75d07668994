"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { HOUR_MS } from "@/common/time-units";
import { callApi } from "@/components/console/api-client";
import { consoleStore } from "@/components/console/console-store";
import { useCluster } from "@/components/console/use-console";
import { TextField } from "@/components/forms/text-field";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { closeDialog } from "@/components/verbs/dialog-request";
import { type Problem, toProblem } from "@/protocol/problem";

/** null: until the item changes. */
const ends = { change: null, hour: HOUR_MS, workday: 8 * HOUR_MS, day: 24 * HOUR_MS, week: 168 * HOUR_MS };
type End = keyof typeof ends;

/** Acknowledges an item, with a reason and the time at which the list shows it again. */
export function Acknowledge({ clusterId, item }: { clusterId: string; item: string }) {
  const t = useTranslations("attention.acknowledge");
  const common = useTranslations("common");
  const phrase = usePhrase();
  const shown = useCluster(clusterId)?.attention.find(({ id }) => id === item);
  const [reason, setReason] = useState("");
  const [end, setEnd] = useState<End>("change");
  const [problem, setProblem] = useState<Problem | null>(null);
  const [sending, setSending] = useState(false);
  const send = async () => {
    setSending(true);
    const ms = ends[end];
    // The console's clock counts, not the reader's.
    const until = ms === null ? null : Math.round(Date.now() + consoleStore.get().offset + ms);
    try {
      const body = { item, reason: reason.trim(), until };
      await callApi("acknowledgeAttention", { params: { id: clusterId }, body });
      closeDialog();
    } catch (thrown) {
      setProblem(toProblem(thrown));
      setSending(false);
    }
  };
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title")}
      width="small"
      footer={
        <>
          <Button look="primary" disabled={sending || reason.trim() === ""} onClick={() => void send()}>
            {t("action")}
          </Button>
          <Button onClick={closeDialog}>{common("cancel")}</Button>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {shown ? <p className="font-medium">{phrase(shown.phrase)}</p> : null}
        <p className="text-ink-soft">{t("text")}</p>
        <TextField
          label={t("reason")}
          field="reason"
          value={reason}
          maxLength={500}
          required
          onChange={setReason}
        />
        <fieldset className="flex flex-col gap-1">
          <legend className="font-medium">{t("until")}</legend>
          {(Object.keys(ends) as End[]).map((each) => (
            <label key={each} className="flex items-center gap-2">
              <input type="radio" name="end" checked={end === each} onChange={() => setEnd(each)} />
              {t(`ends.${each}`)}
            </label>
          ))}
        </fieldset>
        {problem ? <ProblemView problem={problem} /> : null}
      </div>
    </Dialog>
  );
}
