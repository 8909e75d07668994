"use client";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useDataSet } from "@/components/applications/use-data-set";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TextField } from "@/components/forms/text-field";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Checkbox } from "@/components/ui/field";
import { PlainTable } from "@/components/ui/plain-table";
import { sizeText } from "@/components/ui/size-text";
import { type Decision, openDecisions } from "@/features/storage/synced-folders/model/open-decisions";
import type { SyncedFolder } from "@/features/storage/synced-folders/protocol";
import type { Answer } from "@/features/storage/synced-folders/protocol-safety";
import { CompareNow } from "@/features/storage/synced-folders/ui/compare-now";

interface Props<Kind> {
  clusterId: string;
  folder: SyncedFolder;
  decision: Extract<Decision, { kind: Kind }>;
}

/** Shows the decision as it was when the dialog opened. The node refuses an answer that is outdated. */
export function ReviewFolder({
  clusterId,
  resource,
  decisionKey,
}: {
  clusterId: string;
  resource: string;
  decisionKey?: string;
}) {
  const folder = useCluster(clusterId)?.syncedFolders.find((each) => each.resource === resource);
  const [decision] = useState(
    folder && openDecisions(folder).find(({ key }) => key === (decisionKey ?? key)),
  );
  if (!folder || !decision) return null;
  return decision.kind === "round" ? (
    <AnswerRound clusterId={clusterId} folder={folder} decision={decision} />
  ) : (
    <AcceptMounts clusterId={clusterId} folder={folder} decision={decision} />
  );
}

function AnswerRound({ clusterId, folder: { resource, settings }, decision }: Props<"round">) {
  const t = useTranslations("syncedFolders.review");
  const text = usePhrase();
  const locale = useLocale();
  const [answer, setAnswer] = useState<Answer | null>(null);
  const { source, target, question, summary } = decision;
  const dialogs = useTranslations("dialogs");
  const [reason, setReason] = useState("");
  const instant = useInstant();
  const copy = useDataSet(clusterId, "folder", resource)?.dataSet.copies.find(
    ({ place }) => place === target,
  );
  const limit = settings.keepMib * 2 ** 20;
  const sizes = { size: sizeText(question.bytes, locale), limit: sizeText(limit, locale) };
  const request = { type: "folder.answer", clusterId, resource, question: question.id } as const;
  const applying = answer && reason.trim() ? { ...request, answer, reason: reason.trim() } : null;
  const draft = answer === "undo" ? { ...request, answer } : applying;
  return (
    <OperationForm
      danger
      width="large"
      title={t("title", { path: settings.directory })}
      action={t(answer ? `${answer}.action` : "action")}
      draft={draft}
    >
      <p>{text(summary)}</p>
      {copy?.behindSince ? (
        <p className="font-semibold">{t("age", { target, at: instant(copy.behindSince) })}</p>
      ) : null}
      <fieldset className="flex flex-col gap-2">
        <legend className="mb-1">{t("which", { source })}</legend>
        {(["undo", "apply"] as const).map((each) => (
          <div key={each} className="rounded-md border border-line p-2">
            <label className="flex items-center gap-2 font-medium">
              <input type="radio" name="answer" checked={answer === each} onChange={() => setAnswer(each)} />
              {t(`${each}.label`, { target })}
            </label>
            <p className="text-ink-soft">{t(`${each}.text`, { source, target, days: settings.keepDays })}</p>
          </div>
        ))}
      </fieldset>
      {question.bytes > limit ? <p className="text-bad">{t("tooLarge", sizes)}</p> : null}
      {answer === "apply" ? (
        <TextField
          label={dialogs("operationReason")}
          field="reason"
          value={reason}
          maxLength={500}
          required
          onChange={setReason}
        />
      ) : null}
      <CompareNow clusterId={clusterId} path={settings.directory} />
    </OperationForm>
  );
}

function AcceptMounts({ clusterId, folder: { resource, settings }, decision }: Props<"mounts">) {
  const t = useTranslations("syncedFolders.mounts");
  const text = usePhrase();
  const [isMeant, setMeant] = useState(false);
  const { node, mounts, summary } = decision;
  return (
    <OperationForm
      danger
      width="large"
      title={t("title", { path: settings.directory, node })}
      action={t("action")}
      draft={
        isMeant
          ? { type: "folder.accept-file-systems", clusterId, resource, node, digest: mounts.digest }
          : null
      }
    >
      <p>{text(summary)}</p>
      <PlainTable headings={[t("path"), t("expected"), t("found")]}>
        {mounts.changes.map(({ path, expected, found }) => (
          <tr key={path} className="wrap-anywhere border-line border-t align-top *:py-1 *:pr-4">
            <td>{path}</td>
            <td>{expected ?? t("none")}</td>
            <td>{found ?? t("none")}</td>
          </tr>
        ))}
      </PlainTable>
      <p>{t("repair", { node })}</p>
      <p>{t("accept", { node })}</p>
      <Checkbox label={t("meant")} checked={isMeant} onChange={(event) => setMeant(event.target.checked)} />
    </OperationForm>
  );
}
