import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import type { Drill } from "@/features/drills/protocol";

/** A label, and the loss and time that were expected before a drill. Empty if the drill did not record them. */
export function useExpectedTexts(): (drill: Drill) => (readonly [string, string])[] {
  const t = useTranslations("drills");
  const text = usePhrase();
  return ({ measure }) =>
    measure?.expected?.length
      ? [[t("expectedCost"), measure.expected.map((each) => text(each)).join(" ")]]
      : [];
}
