"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { makeId } from "@/components/console/make-id";
import { Queries } from "@/components/console/queries";
import type { RequestDraft } from "@/components/console/request-operation";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { Button } from "@/components/ui/button";
import { CopyText } from "@/components/ui/copy-text";
import { readKept, writeKept } from "@/components/ui/kept";
import { Spinner } from "@/components/ui/spinner";
import { type Scripts, type Tool, tools } from "@/features/equivalent-commands/protocol";
import type { OperationRequestInput } from "@/protocol/operation";
import { toProblem } from "@/protocol/problem";

export type CommandSubject = { operationId: string } | { clusterId: string; draft: RequestDraft };

export const CommandScripts = (subject: CommandSubject) => (
  <Queries>
    <ScriptOfTool subject={subject} />
  </Queries>
);

function fetchScripts(subject: CommandSubject, signal: AbortSignal): Promise<Scripts> {
  if ("operationId" in subject)
    return callApi("getOperationCommands", { params: { id: subject.operationId }, signal });
  const body = { ...subject.draft, id: makeId() } as OperationRequestInput;
  return callApi("previewCommands", { params: { id: subject.clusterId }, body, signal });
}

function ScriptOfTool({ subject }: { subject: CommandSubject }) {
  const t = useTranslations("equivalentCommands");
  const text = usePhrase();
  const [tool, setTool] = useState<Tool>(() => (readKept("command tool") === "crm" ? "crm" : "pcs"));
  const { data, error } = useQuery({
    queryKey: ["commands", subject],
    queryFn: ({ signal }) => fetchScripts(subject, signal),
    retry: false,
    gcTime: 0,
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  return (
    <div data-commands className="mt-2 flex flex-col gap-2">
      <div className="flex gap-1">
        {tools.map((each) => (
          <Button
            key={each}
            look={each === tool ? "primary" : "plain"}
            aria-pressed={each === tool}
            onClick={() => {
              setTool(each);
              writeKept("command tool", each);
            }}
          >
            {each}
          </Button>
        ))}
      </div>
      {data[tool] ? (
        <div className="whitespace-pre-wrap">
          <CopyText key={data[tool]} text={data[tool]} />
        </div>
      ) : null}
      <p className="text-ink-soft text-xs">
        {[data[tool] ? t("hint") : t("none", { tool }), ...data.notes.map((note) => text(note))].join(" ")}
      </p>
    </div>
  );
}
