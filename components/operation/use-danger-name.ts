"use client";
import { usePhrase } from "@/components/i18n/use-phrase";
import type { DangerKind } from "@/protocol/danger";

/** A danger in the reader's language. */
export function useDangerName(): (kind: DangerKind) => string {
  const phrase = usePhrase();
  return (kind) => phrase({ code: `danger.${kind}`, params: {}, fallback: kind });
}
