"use client";
import { useQueries } from "@tanstack/react-query";
import { useEffect } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { CancelOperation } from "@/components/operation/cancel-operation";
import { ProblemView } from "@/components/operation/problem-view";
import { StepList } from "@/components/operation/step-list";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Spinner } from "@/components/ui/spinner";
import type { Offer } from "@/features/cures/model/offers";
import { PREVIEW_SECONDS } from "@/features/cures/protocol";
import { PreviewView } from "@/features/cures/ui/preview-view";
import { toProblem } from "@/protocol/problem";

interface Props {
  title: string;
  targets: Offer["targets"];
  clusterId: string | null;
  onClose: (outcome: "untouched" | "tried" | "cured") => void;
}

/** On top of a wizard: what each server would do, then the operation. It closes when that succeeds. */
export function CureDialog({ title, targets, clusterId, onClose }: Props) {
  const t = useTranslations();
  const { request, operation, problem, sending } = useRequestOperation();
  const previews = useQueries({
    queries: targets.map(({ serverId: id, cure }) => ({
      queryKey: ["cure-preview", id, cure],
      queryFn: () =>
        callApi("previewCure", { params: { id }, body: { cure }, seconds: PREVIEW_SECONDS + 10 }),
      retry: false,
      gcTime: 0,
      staleTime: Number.POSITIVE_INFINITY,
    })),
  });
  const cures = targets.flatMap(({ serverId, cure }, i) => {
    const digest = previews[i]?.data?.digest;
    return digest ? { serverId, cure, digest } : [];
  });
  const hasSucceeded = operation?.state === "succeeded";
  useEffect(() => {
    if (hasSucceeded) onClose("cured");
  }, [hasSucceeded, onClose]);

  const close = () => onClose(operation ? "tried" : "untouched");
  const isOutsideSteps = operation && "problem" in operation && !operation.steps.some((step) => step.problem);
  const shownProblem = isOutsideSteps ? operation.problem : problem;
  const footer = (
    <>
      {operation ? null : (
        <Button
          look={previews.some(({ data }) => data?.harms.length) ? "danger" : "primary"}
          disabled={sending || cures.length < targets.length}
          onClick={() => request({ type: "servers.cure", clusterId, cures })}
        >
          {t("cures.apply")}
        </Button>
      )}
      <Button onClick={close}>{t(operation ? "dialogs.close" : "dialogs.cancel")}</Button>
    </>
  );
  return (
    <Dialog open isNested title={title} onClose={close} footer={footer}>
      <div data-cure-dialog className="flex flex-col gap-3">
        {operation ? (
          <StepList steps={operation.steps} />
        ) : (
          previews.map(({ data, error }, i) => (
            <section key={targets[i]?.serverId} className="flex select-text flex-col gap-1 break-words">
              <h3 className="font-semibold">{targets[i]?.name}</h3>
              {data ? (
                <PreviewView preview={data} />
              ) : error ? (
                <ProblemView problem={toProblem(error)} />
              ) : (
                <Spinner />
              )}
            </section>
          ))
        )}
        {shownProblem ? <ProblemView problem={shownProblem} /> : null}
        {operation?.state === "running" ? <CancelOperation operation={operation} /> : null}
      </div>
    </Dialog>
  );
}
