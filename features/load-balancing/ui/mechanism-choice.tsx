"use client";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge } from "@/components/ui/badge";
import type { Findings } from "@/features/load-balancing/protocol";
import { type Mechanism, mechanismSchema } from "@/features/load-balancing/protocol-settings";
import type { Phrase } from "@/protocol/problem";

interface Props {
  findings: Findings;
  value: Mechanism | null;
  onChange: (mechanism: Mechanism) => void;
}

/** Both mechanisms, each with what speaks for it or rules it out. */
export function MechanismChoice({
  findings: { faults, against, warnings, recommended },
  value,
  onChange,
}: Props) {
  const t = useTranslations("farms");
  const text = usePhrase();
  const lines = (phrases: Phrase[], colour: string) =>
    [...new Set(phrases.map((each) => text(each)))].map((line) => (
      <span key={line} className={`block ${colour}`}>
        {line}
      </span>
    ));
  if (faults.length > 0) return <div role="alert">{lines(faults, "text-bad")}</div>;
  return (
    <>
      {mechanismSchema.options.map((mechanism) => (
        <label
          key={mechanism}
          className="flex items-start gap-2 rounded border border-line p-3 has-checked:border-accent"
        >
          <input
            type="radio"
            name="mechanism"
            className="mt-1 accent-accent"
            disabled={against[mechanism].length > 0}
            checked={mechanism === value}
            onChange={() => onChange(mechanism)}
          />
          <span className="flex flex-col gap-1">
            <span className="flex items-center gap-2 font-semibold">
              {t(`mechanism.${mechanism}`)}
              {mechanism === recommended ? <Badge tone="good">{t("wizard.recommended")}</Badge> : null}
            </span>
            <span className="text-ink-soft">{t(`wizard.about.${mechanism}`)}</span>
            {mechanism === recommended ? <span>{t(`wizard.why.${mechanism}`)}</span> : null}
            {lines(against[mechanism], recommended ? "text-warn" : "text-bad")}
          </span>
        </label>
      ))}
      {lines(warnings, "text-warn")}
    </>
  );
}
