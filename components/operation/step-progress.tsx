"use client";
import { useLocale, useTranslations } from "use-intl";
import { ageText, useAge } from "@/components/console/use-age";
import { sizeText } from "@/components/ui/size-text";
import type { StepProgress } from "@/protocol/job";

/** How far a step's job is, or that its server is silent. */
export function StepProgressView({ progress, title }: { progress: StepProgress; title: string }) {
  const t = useTranslations("operation.progress");
  const locale = useLocale();
  const { bytes, secondsLeft, silentSince } = progress;
  const silent = useAge(silentSince);
  const done = sizeText(bytes?.done ?? 0, locale);
  return (
    <div className="ml-6 text-ink-soft text-xs" aria-live="off">
      {bytes?.total ? (
        <progress className="w-full" aria-label={title} value={bytes.done} max={bytes.total} />
      ) : null}
      {bytes ? (
        <p className="flex justify-between gap-2">
          <span>
            {bytes.total ? t("of", { done, total: sizeText(bytes.total, locale) }) : t("done", { done })}
          </span>
          {secondsLeft === null ? null : (
            <span>{t("left", { time: ageText(Math.max(secondsLeft, 10) * 1000, locale) })}</span>
          )}
        </p>
      ) : null}
      {silent ? <p className="text-warn">{t("silent", { time: silent })}</p> : null}
    </div>
  );
}
