"use client";
import { useCallback } from "react";
import { useLocale, useTranslations } from "use-intl";
import { phraseKey } from "@/components/i18n/phrase-key";
import { paramTexts } from "@/protocol/duration-text";
import type { Phrase, Problem } from "@/protocol/problem";

/** The text of a Phrase or Problem in the reader's language; English from its sender where we have no translation. */
export function usePhrase(): (phrase: Phrase | Problem) => string {
  const t = useTranslations("phrases");
  const locale = useLocale();
  return useCallback(
    (phrase) => {
      const key = phraseKey(phrase.code) as "phrases";
      const sent = "fallback" in phrase ? phrase.fallback : phrase.message;
      if (!t.has(key)) return sent;
      const text = t(key, paramTexts(phrase.params ?? {}, locale));
      // A parameter the sender left out: its own words are better than half a sentence.
      return text.startsWith("phrases.") ? sent : text;
    },
    [t, locale],
  );
}
