"use client";
import { useLocale, useTranslations } from "use-intl";
import { phraseKey } from "@/components/i18n/phrase-key";

/** The first sentence of a problem. The audit keeps only its code, so dots stand for its other parameters. */
export function useProblemText(): (code: string, user: string | null) => string {
  const t = useTranslations("phrases");
  const locale = useLocale();
  return (code, user) => {
    const key = phraseKey(code) as "phrases";
    if (!t.has(key)) return code;
    const [first] = new Intl.Segmenter(locale, { granularity: "sentence" }).segment(t.raw(key));
    return (first?.segment ?? code).replace(/\{(\w+)\}/g, (_, name) => (name === "user" && user) || "…");
  };
}
