"use client";
import { skipToken, useQuery } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { ChangeEffect } from "@/components/editing/change-preview";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { Spinner } from "@/components/ui/spinner";
import { enteredSecrets, MissingSecrets } from "@/features/definition-file/ui/missing-secrets";
import { type FileText, readFileText } from "@/features/definition-file/ui/read-file-text";
import type { Secrets } from "@/protocol/definition";
import { toProblem } from "@/protocol/problem";

type Chosen = FileText & { name: string };

/** Asks for a file and shows its effect. Only an import whose effect is on the screen can be requested. */
export function ImportDefinition({ clusterId }: { clusterId: string }) {
  const t = useTranslations("definitionFile.import");
  const instant = useInstant();
  const cluster = useCluster(clusterId);
  const [chosen, setChosen] = useState<Chosen | null>(null);
  const [typed, setTyped] = useState<Secrets>({});
  const fileText = chosen && "text" in chosen ? chosen.text : null;
  const { data, error, isFetching } = useQuery({
    queryKey: ["import-preview", clusterId, cluster?.revision, fileText],
    queryFn:
      fileText === null
        ? skipToken
        : ({ signal }) => callApi("previewImport", { params: { id: clusterId }, body: { fileText }, signal }),
    retry: false,
    gcTime: 0,
  });
  const preview = error ? undefined : data;
  const differs = preview && preview.changes.length + preview.properties.length > 0;
  const missing = preview?.missingSecrets ?? [];
  const secrets = enteredSecrets(missing, typed);
  const problem = error && toProblem(error);
  return (
    <OperationForm
      title={t("title", { name: cluster?.name ?? "" })}
      action={t("action")}
      width="large"
      danger={preview?.simulation.actions.some(({ action }) => action !== "start")}
      draft={
        differs && fileText !== null && secrets
          ? { type: "definition.import", clusterId, expectedRevision: preview.revision, fileText, secrets }
          : null
      }
    >
      <p>{t("about")}</p>
      <div className="flex items-center gap-3">
        <FileButton onChosen={setChosen} />
        <span className="min-w-0 break-all">{chosen?.name}</span>
        {isFetching ? <Spinner /> : null}
      </div>
      {chosen && "fault" in chosen ? (
        <p role="alert" className="text-bad">
          {t(chosen.fault)}
        </p>
      ) : null}
      {problem ? (
        <ProblemView problem={{ ...problem, detail: { ...problem.detail, fields: undefined } }} />
      ) : null}
      <MissingSecrets missing={missing} secrets={typed} onChange={setTyped} />
      {preview ? (
        <section aria-live="polite" className="rounded border border-line bg-raised p-2">
          <h3 className="mb-1 font-semibold">
            {t("source", { ...preview.source, exportedAt: instant(preview.source.exportedAt) })}
          </h3>
          <ChangeEffect preview={preview} ours="now" theirs="next" />
        </section>
      ) : null}
    </OperationForm>
  );
}

/** The browser's own button would be in the browser's language, not in the console's. */
function FileButton({ onChosen }: { onChosen: (chosen: Chosen) => void }) {
  const t = useTranslations("definitionFile.import");
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{t("choose")}</Button>
      <input
        ref={input}
        hidden
        type="file"
        accept=".json,application/json"
        onChange={async ({ target }) => {
          const file = target.files?.[0];
          if (file) onChosen({ name: file.name, ...(await readFileText(file)) });
          // Otherwise a corrected file of the same name could not be chosen again.
          target.value = "";
        }}
      />
    </>
  );
}
