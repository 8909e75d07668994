"use client";
import { useTranslations } from "use-intl";
import { Field, Input } from "@/components/ui/field";
import type { ApplicationDraft } from "@/features/application-templates/model/application-draft";
import type { ApplicationFaults } from "@/features/application-templates/model/application-faults";
import { Gallery } from "@/features/application-templates/ui/gallery";
import { useFaultText } from "@/features/application-templates/ui/use-fault-text";
import type { GalleryChoice } from "@/features/application-templates/ui/use-gallery-choice";

interface Props {
  draft: ApplicationDraft;
  choice: GalleryChoice;
  /** Faults to show; fields that were not edited yet have none. */
  faults: ApplicationFaults;
  /** Why the nodes cannot run the chosen template. */
  refusal: string | null;
  onName: (name: string) => void;
}

/** Which application it is, how a database's data is protected, and what it is called in the cluster. */
export function TemplatePage({ draft, choice, faults, refusal, onName }: Props) {
  const t = useTranslations("application");
  const dialogs = useTranslations("dialogs");
  const faultText = useFaultText();
  const templateFault = refusal ?? faultText(faults.template);
  return (
    <>
      <Gallery chosen={choice.entry} onChoose={choice.choose} />
      {choice.asksProtection ? <ProtectionChoice choice={choice} /> : null}
      {choice.otherDialog ? null : (
        <>
          {templateFault ? (
            <p role="alert" className="text-bad">
              {templateFault}
            </p>
          ) : null}
          <Field
            label={t("name")}
            hint={`${dialogs("nameHint")} ${t("nameHint")}`}
            error={faultText(faults.name)}
            required
          >
            <Input
              value={draft.name}
              autoComplete="off"
              spellCheck={false}
              onChange={(event) => onName(event.target.value)}
            />
          </Field>
        </>
      )}
    </>
  );
}

function ProtectionChoice({ choice: { protection, protect } }: Pick<Props, "choice">) {
  const t = useTranslations("application.protection");
  return (
    <fieldset className="flex flex-col gap-1">
      <legend className="mb-1 font-medium">{t("question")}</legend>
      {(["replication", "disk"] as const).map((each) => (
        <label key={each} className="flex items-start gap-2">
          <input
            type="radio"
            name="protection"
            className="mt-1"
            checked={protection === each}
            onChange={() => protect(each)}
          />
          <span>
            {t(each)} <span className="block text-ink-soft text-xs">{t(`${each}Hint`)}</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
