"use client";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { Queries } from "@/components/console/queries";
import { useDuration } from "@/components/console/use-age";
import { hasWarning, OperationProgress } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { useLoadedOperation } from "@/components/operation/use-loaded-operation";
import { useOperationName } from "@/components/operation/use-operation-name";
import { StateBadge } from "@/components/state/state-badge";
import { Spinner } from "@/components/ui/spinner";
import { awaitsAcknowledgement } from "@/protocol/emergency";
import type { Operation } from "@/protocol/operation";
import { toProblem } from "@/protocol/problem";

/** An operation with its live steps, seconds on each, and how it ended. */
export const OperationView = ({ id }: { id: string }) => (
  <Queries>
    <LoadedOperation id={id} />
  </Queries>
);

function LoadedOperation({ id }: { id: string }) {
  const common = useTranslations("common");
  const { operation, error } = useLoadedOperation(id);
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!operation) return <Spinner label={common("loading")} />;
  return (
    <article className="flex flex-col gap-2">
      <h2>
        <OperationHeading operation={operation} />
      </h2>
      <OperationProgress operation={operation} />
    </article>
  );
}

/**
 * One line that opens to the steps. It is open while it runs, when it did not end well, and until an emergency is acknowledged.
 * `isRetried`: a later attempt is listed too, so a failure stays folded.
 */
export function OperationLine({ operation, isRetried }: { operation: Operation; isRetried?: boolean }) {
  const isSettled = operation.state === "succeeded" || (operation.state === "failed" && isRetried);
  return (
    <details
      open={!isSettled || awaitsAcknowledgement(operation)}
      className="rounded-md border border-line bg-surface"
    >
      <summary className="cursor-default px-3 py-1.5 hover:bg-hover">
        <OperationHeading operation={operation} />
      </summary>
      <div className="border-line border-t p-3">
        <OperationProgress operation={operation} />
      </div>
    </details>
  );
}

function OperationHeading({ operation }: { operation: Operation }) {
  const name = useOperationName();
  const d = useTranslations("dashboard");
  const a = useTranslations("approval");
  const duration = useDuration();
  return (
    <span className="inline-flex max-w-[calc(100%-1.25rem)] flex-wrap items-center gap-x-2 align-top">
      <strong>
        {name(operation)} · {operation.subject}
        {operation.target ? ` → ${operation.target}` : ""}
      </strong>
      <StateBadge kind="operation" state={operation.state} since={operation.requestedAt} />
      {operation.state === "succeeded" && typeof operation.outageMs === "number" ? (
        <span className={hasWarning(operation) ? "text-warn" : "text-good"}>
          {d("served", { outage: duration(operation.outageMs) })}
        </span>
      ) : null}
      <span className="text-ink-soft text-xs">
        <Age ago at={operation.requestedAt} /> · {operation.requestedBy}
        {operation.approvedBy ? ` · ${a("approvedBy", { user: operation.approvedBy })}` : ""}
      </span>
    </span>
  );
}
