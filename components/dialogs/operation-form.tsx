"use client";
import { type ReactNode, type RefObject, useRef, useState } from "react";
import { useTranslations } from "use-intl";
import type { RequestDraft } from "@/components/console/request-operation";
import { useCluster } from "@/components/console/use-console";
import { useRequestOperation } from "@/components/console/use-request-operation";
import { useVerdict } from "@/components/dialogs/use-verdict";
import { draftFaults, ownFields } from "@/components/forms/draft-faults";
import { RefusedFields } from "@/components/forms/refused-fields";
import { TextField } from "@/components/forms/text-field";
import { EmergencyNote } from "@/components/operation/emergency-note";
import { isMade } from "@/components/operation/is-made";
import { hasEnded, OperationProgress } from "@/components/operation/operation-progress";
import { ProblemView } from "@/components/operation/problem-view";
import { PasswordAgainField } from "@/components/session/password-again-field";
import { usePasswordAgain } from "@/components/session/use-password-again";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { closeDialog } from "@/components/verbs/dialog-request";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { OperationNote, Prerequisites } from "@/features/ui-forms";
import type { Operation } from "@/protocol/operation";

interface Props {
  title: ReactNode;
  /** What the button that commits says. */
  action: ReactNode;
  /** null: not ready yet, the button is disabled. */
  draft: RequestDraft | null;
  /** The request whose refusal is shown before the click, also while the form is not filled in. */
  judged?: RequestDraft | null;
  danger?: boolean;
  /** Shown until the operation was accepted. */
  children: ReactNode;
  /** Offered when it succeeded, e.g. "New resource in this group". */
  next?: (operation: Operation) => ReactNode;
  initialFocus?: RefObject<HTMLElement | null>;
  /** What the console refused already, as it was asked beforehand: field → code. */
  refused?: Record<string, string>;
  /** A further button, until the operation was accepted. */
  otherAction?: ReactNode;
  onAccepted?: (operation: Operation) => void;
  width?: "small" | "medium" | "large";
}

/** A dialog that asks, requests one operation, and then shows it going on. A refusal leaves what was entered. */
export function OperationForm(props: Props) {
  const { title, action, danger, children, next, initialFocus, width } = props;
  const t = useTranslations("dialogs");
  const approval = useTranslations("approval");
  const safe = useRef<HTMLButtonElement>(null);
  const { request, reset, sending, problem, operation } = useRequestOperation();
  // null: not asked for. Only the console knows whether some requests are dangerous, such as Go Back.
  const [reason, setReason] = useState<string | null>(null);
  if (reason === null && problem?.code === "reason.needed" && props.draft && !("reason" in props.draft))
    setReason("");
  const draft =
    props.draft && reason !== null
      ? ({ ...props.draft, reason: reason.trim() } as RequestDraft)
      : props.draft;
  const faults = draftFaults(draft);
  const clusterId = (draft && "clusterId" in draft ? draft.clusterId : null) ?? null;
  const notAllowed = useRoleReason(draft?.type ?? null, clusterId);
  const cluster = useCluster(clusterId ?? "");
  const mayWait = (cluster?.approval ?? false) && (danger || reason !== null) && "reason" in (draft ?? {});
  const again = usePasswordAgain(problem);
  const refusal = useVerdict(operation || sending ? null : (props.judged ?? null));
  const ready =
    draft !== null && !refusal && !notAllowed && !sending && Object.keys(faults).length === 0 && again.ready;
  const send = async () => {
    if (!ready || (again.asked && !(await again.give()))) return;
    const accepted = await request(draft);
    if (accepted) props.onAccepted?.(accepted);
  };
  const refused = { ...ownFields(problem?.detail.fields ?? {}), ...props.refused, ...faults };
  const shownProblem = refusal ?? (reason && problem?.code === "reason.needed" ? null : problem);
  const planned = draft ?? props.judged;
  const failed = operation?.state === "failed";
  const footer = operation ? (
    <>
      {operation.state === "succeeded" ? next?.(operation) : null}
      {failed && !isMade(operation) ? <Button onClick={reset}>{t("back")}</Button> : null}
      <Button look={hasEnded(operation) ? "primary" : "plain"} onClick={closeDialog}>
        {t("close")}
      </Button>
    </>
  ) : (
    <>
      {props.otherAction}
      <Button look={danger ? "danger" : "primary"} disabled={!ready} onClick={() => void send()}>
        {action}
      </Button>
      <Button ref={safe} onClick={closeDialog}>
        {t("cancel")}
      </Button>
    </>
  );
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={title}
      footer={footer}
      width={width ?? "medium"}
      initialFocus={initialFocus ?? (danger ? safe : undefined)}
    >
      {operation ? (
        <OperationProgress operation={operation} />
      ) : (
        <form
          className="flex flex-col gap-3"
          onSubmit={(event) => {
            event.preventDefault();
            void send();
          }}
        >
          <RefusedFields value={refused}>{children}</RefusedFields>
          {planned && "clusterId" in planned && planned.clusterId && !notAllowed ? (
            <Prerequisites clusterId={planned.clusterId} draft={planned} />
          ) : null}
          {reason === null ? null : (
            <TextField
              label={t("operationReason")}
              field="reason"
              value={reason}
              maxLength={500}
              required
              onChange={setReason}
            />
          )}
          {notAllowed ? <p role="note">{notAllowed}</p> : null}
          {mayWait ? <p role="note">{approval("mayWait")}</p> : null}
          {mayWait && clusterId ? <EmergencyNote clusterId={clusterId} /> : null}
          {again.asked ? (
            <PasswordAgainField again={again} />
          ) : shownProblem ? (
            <ProblemView problem={shownProblem} />
          ) : null}
          {draft && clusterId && !notAllowed ? <OperationNote clusterId={clusterId} draft={draft} /> : null}
          {/* Enter in a field commits, as the button does. */}
          <button type="submit" className="sr-only" tabIndex={-1} aria-hidden>
            {action}
          </button>
        </form>
      )}
      {failed && operation.steps.length > 0 ? (
        <p className="mt-2 text-ink-soft text-xs">{t("failedHint")}</p>
      ) : null}
    </Dialog>
  );
}
