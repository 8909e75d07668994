"use client";
import { type ReactNode, useState } from "react";
import { useTranslations } from "use-intl";
import { awaitedCopies, isChoosable, lossOf, recommendedCopy } from "@/components/applications/copy-advice";
import { CopyHistory, StandingBadge } from "@/components/applications/copy-facts";
import type { RequestDraft } from "@/components/console/request-operation";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { useInstant } from "@/components/i18n/use-instant";
import { Badge } from "@/components/ui/badge";
import { Checkbox } from "@/components/ui/field";
import { VerbButton } from "@/components/verbs/verb-button";
import type { DataCopy, DataSet } from "@/protocol/application";
import { isSurelyNewest } from "@/protocol/application";

interface Props {
  clusterId: string;
  application: string;
  dataSet: DataSet;
  /** Why a choice is needed, and what happens to the other copies. */
  intro: ReactNode;
  /** The operation that makes this copy the one in use; null: not ready. */
  draft(place: string, reason: string): RequestDraft | null;
  /** The request whose refusal is shown as soon as this copy is chosen. */
  judged?(place: string): RequestDraft;
  /** More facts below a copy. */
  details?(copy: DataCopy): ReactNode;
  /** More fields, for the chosen copy. */
  options?(place: string): ReactNode;
}

/** The one dialog that chooses between the copies of a disk, a database or a site. */
export function ChooseCopy({
  clusterId,
  application,
  dataSet,
  intro,
  draft,
  judged,
  details,
  options,
}: Props) {
  const t = useTranslations("applicationData.choose");
  const instant = useInstant();
  const [picked, pick] = useState<string | null>(null);
  const [accepted, accept] = useState<string | null>(null);
  const recommended = recommendedCopy(dataSet);
  const choosable = (copy: DataCopy) => dataSet.needsChoice && isChoosable(copy);
  const chosen = dataSet.copies
    .filter(choosable)
    .find(({ place }) => place === (picked ?? recommended?.place));
  const lossText = (copy: DataCopy) => {
    const loss = lossOf(copy);
    return t(`loss.${loss.kind}`, { at: loss.kind === "since" ? instant(loss.at) : "" });
  };
  // An acceptance counts only for the loss that it named.
  const risk =
    chosen && lossOf(chosen).kind !== "nothing"
      ? t("accept", { place: chosen.place, loss: lossText(chosen) })
      : null;
  return (
    <ReasonForm
      title={t("title", { application })}
      action={chosen ? t("use", { place: chosen.place }) : t("action")}
      judged={chosen && judged?.(chosen.place)}
      draft={(reason) =>
        chosen && (risk === null || risk === accepted) ? draft(chosen.place, reason) : null
      }
    >
      <p>{dataSet.needsChoice ? intro : t("notNeeded")}</p>
      {awaitedCopies(dataSet).map(({ place, ...copy }) => (
        <div
          key={place}
          role="note"
          className="flex items-center gap-3 rounded-md border border-warn bg-warn-soft p-2"
        >
          <p className="flex-1">
            {t(isSurelyNewest({ place, ...copy }, dataSet) ? "awaited" : "perhapsAwaited", { place })}
          </p>
          {dataSet.places === "nodes" ? (
            <VerbButton id="switch-on" look="primary" on={{ kind: "node", clusterId, name: place }}>
              {t("switchOn", { place })}
            </VerbButton>
          ) : null}
        </div>
      ))}
      <fieldset className="flex flex-col gap-2">
        <legend className="mb-1">{t("which")}</legend>
        {dataSet.copies.map((copy) => (
          <div key={copy.place} data-copy={copy.place} className="rounded-md border border-line p-2">
            <div className="flex items-center gap-2">
              <label className="flex items-center gap-2 font-medium">
                <input
                  type="radio"
                  name="copy"
                  checked={copy === chosen}
                  disabled={!choosable(copy)}
                  onChange={() => pick(copy.place)}
                />
                {copy.place}
              </label>
              <StandingBadge copy={copy} />
              {copy === recommended ? <Badge tone="busy">{t("recommended")}</Badge> : null}
            </div>
            <CopyHistory copy={copy} />
            {details?.(copy)}
            {choosable(copy) ? (
              <p className={copy === recommended ? "" : "text-bad"}>{lossText(copy)}</p>
            ) : null}
          </div>
        ))}
      </fieldset>
      {chosen ? options?.(chosen.place) : null}
      {risk ? (
        <Checkbox
          label={risk}
          checked={risk === accepted}
          onChange={({ target }) => accept(target.checked ? risk : null)}
        />
      ) : null}
    </ReasonForm>
  );
}
