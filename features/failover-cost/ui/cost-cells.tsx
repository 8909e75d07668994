"use client";
import { useLocale, useTranslations } from "use-intl";
import { useDuration } from "@/components/console/use-age";
import type { NamedApplication } from "@/components/feature-ui";
import { usePhrase } from "@/components/i18n/use-phrase";
import { sizeText } from "@/components/ui/size-text";
import type { Loss } from "@/features/failover-cost/protocol";
import { useCost } from "@/features/failover-cost/ui/use-cost";

export function TimeCell(props: NamedApplication) {
  const t = useTranslations("failoverCost.cell");
  const text = usePhrase();
  const duration = useDuration();
  const { cost, isError } = useCost(props);
  const sentence = cost?.sentences.at(-1);
  if (!cost || !sentence) return isError ? t("unknown") : "–";
  const hasNoStandby = sentence.code === "cost.no-standby";
  return (
    <span title={text(sentence)} className={hasNoStandby ? "text-bad" : undefined}>
      {cost.time
        ? t("about", { time: duration(cost.time.medianMs) })
        : t(hasNoStandby ? "noStandby" : "notMeasured")}
    </span>
  );
}

const worstFirst: readonly Loss["kind"][] = ["unprotected", "unknown", "limited", "nothing"];

export function LossCell(props: NamedApplication) {
  const t = useTranslations("failoverCost.cell");
  const text = usePhrase();
  const duration = useDuration();
  const locale = useLocale();
  const { cost, isError } = useCost(props);
  if (!cost) return isError ? t("unknown") : "–";
  const { losses, sentences } = cost;
  const worst = worstFirst.find((kind) => losses.some((loss) => loss.kind === kind)) ?? "unknown";
  const limits = losses
    .filter(({ kind }) => kind === "limited")
    .map(({ seconds, bytes = 0 }) =>
      seconds === undefined ? sizeText(bytes, locale) : duration(seconds * 1000),
    );
  return (
    <span
      title={sentences
        .slice(0, -1)
        .map((each) => text(each))
        .join(" ")}
      className={worst === "unprotected" ? "text-bad" : undefined}
    >
      {t(worst, { limit: [...new Set(limits)].join(", ") })}
    </span>
  );
}
