"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi, INSPECTION_SECONDS } from "@/components/console/api-client";
import { OperationForm } from "@/components/dialogs/operation-form";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { Checkbox, Field, Select } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import { Cures } from "@/features/ui-forms";
import { toProblem } from "@/protocol/problem";
import type { StandbyPlan } from "@/protocol/standby-plan";

export function CopyFromOwner({ clusterId, group }: { clusterId: string; group: string }) {
  const t = useTranslations("standbyCheck.copy");
  const [chosen, setChosen] = useState<string | null>(null);
  const [confirmedFor, setConfirmedFor] = useState<string | null>(null);
  const { data, error, refetch } = useQuery({
    queryKey: ["standby-copy", clusterId, group],
    queryFn: ({ signal }) =>
      callApi("previewStandbyCopy", {
        params: { id: clusterId, name: group },
        signal,
        seconds: INSPECTION_SECONDS,
      }),
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  });
  const plans = data?.standbys ?? [];
  const plan = plans.find(({ node, changes }) => (chosen ? node === chosen : changes.length > 0)) ?? plans[0];
  const replaceNewer = confirmedFor === plan?.node;
  const isReady =
    plan && plan.changes.length > 0 && plan.refusals.length === 0 && (replaceNewer || !plan.hasNewerFiles);
  return (
    <OperationForm
      title={t("title", { group })}
      action={t("action")}
      width="large"
      draft={
        isReady
          ? { type: "standby.copy", clusterId, group, node: plan.node, owner: data?.owner, replaceNewer }
          : null
      }
    >
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      {data || error ? null : (
        <p className="flex items-center gap-2">
          <Spinner /> {t("comparing")}
        </p>
      )}
      {plans.length > 1 ? (
        <Field label={t("standby")}>
          <Select value={plan?.node} onChange={({ target }) => setChosen(target.value)}>
            {plans.map(({ node }) => (
              <option key={node}>{node}</option>
            ))}
          </Select>
        </Field>
      ) : null}
      {data && plan ? <Plan {...plan} owner={data.owner} /> : null}
      <Cures findings={plan?.refusals} clusterId={clusterId} onCured={refetch} />
      {data && !plan ? <p>{t("nothing")}</p> : null}
      {plan?.hasNewerFiles ? (
        <div className="flex flex-col gap-2 rounded-md border border-warn bg-warn-soft p-3">
          <p>{t("newer", { node: plan.node, group })}</p>
          <Checkbox
            label={t("replaceNewer")}
            checked={replaceNewer}
            onChange={({ target }) => setConfirmedFor(target.checked ? plan.node : null)}
          />
        </div>
      ) : null}
    </OperationForm>
  );
}

function Plan({ changes, refusals, node, owner }: StandbyPlan & { node: string; owner: string }) {
  const t = useTranslations("standbyCheck.copy");
  const text = usePhrase();
  return (
    <>
      {refusals.map(({ code, params, fallback }) => (
        <ProblemView key={fallback} problem={{ code, params, message: fallback, detail: {} }} />
      ))}
      {changes.length + refusals.length === 0 ? <p>{t("nothing")}</p> : null}
      {changes.length > 0 ? (
        <>
          <p>{t("intro", { node, owner })}</p>
          <ul className="select-text list-disc break-words pl-5">
            {changes.map((change) => (
              <li key={change.fallback}>{text(change)}</li>
            ))}
          </ul>
          <p className="text-ink-soft">{t("kept", { node })}</p>
        </>
      ) : null}
    </>
  );
}
