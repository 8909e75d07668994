"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { OlderButton } from "@/components/console/older-button";
import { useCluster } from "@/components/console/use-console";
import { fullPage, usePages } from "@/components/console/use-pages";
import { OperationForm } from "@/components/dialogs/operation-form";
import { ChangePreview } from "@/components/editing/change-preview";
import { useRevisionReason } from "@/components/editing/use-revision-reason";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { Spinner } from "@/components/ui/spinner";
import { toProblem } from "@/protocol/problem";

const limit = 100;

/** The revisions of a cluster's definition: who made it, when and why; and the way back to one. */
export function Revisions({ clusterId }: { clusterId: string }) {
  const t = useTranslations("properties");
  const reasonText = useRevisionReason();
  const instant = useInstant();
  const cluster = useCluster(clusterId);
  const [chosen, choose] = useState<number | null>(null);
  // The change whose effect is on the screen: only that one can be requested.
  const [shown, setShown] = useState<string | null>(null);
  const change = { revision: chosen ?? 0 };
  const current = cluster?.revision ?? 0;
  const { data, error, ...older } = usePages({
    queryKey: ["revisions", clusterId],
    version: current,
    async read(before: number | undefined, signal) {
      const page = await callApi("listRevisions", {
        params: { id: clusterId },
        query: { before, limit },
        signal,
      });
      return fullPage(page, limit, ({ revision }) => revision);
    },
  });
  return (
    <OperationForm
      title={t("revisionsOf", { name: cluster?.name ?? "" })}
      action={t("revert")}
      width="large"
      draft={
        chosen === null || shown !== JSON.stringify(change)
          ? null
          : { type: "configuration.revert", clusterId, expectedRevision: current, revision: chosen }
      }
    >
      {error ? <ProblemView problem={toProblem(error)} /> : null}
      {!data && !error ? <Spinner /> : null}
      <fieldset className="max-h-64 overflow-auto">
        <legend className="sr-only">{t("revisionsOf", { name: cluster?.name ?? "" })}</legend>
        {(data ?? []).map(({ revision, at, author, ...entry }) => (
          <label
            key={revision}
            className="flex items-center gap-3 border-line border-b py-1 hover:bg-hover max-md:flex-wrap"
          >
            <input
              type="radio"
              name="revision"
              disabled={revision === current}
              checked={chosen === revision}
              onChange={() => choose(revision)}
            />
            <strong className="w-10 text-right">{revision}</strong>
            <span className="w-44">{instant(at)}</span>
            <span className="w-24 truncate">{author}</span>
            <span className="min-w-0 flex-1 max-md:basis-full">
              {revision === current ? t("current", { reason: reasonText(entry) }) : reasonText(entry)}
            </span>
          </label>
        ))}
        <OlderButton of={older} />
      </fieldset>
      {chosen !== null ? <ChangePreview clusterId={clusterId} change={change} onShown={setShown} /> : null}
    </OperationForm>
  );
}
