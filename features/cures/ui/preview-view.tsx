"use client";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import type { Preview } from "@/features/cures/protocol";

export function PreviewView({ preview: { effects, harms, changes } }: { preview: Preview }) {
  const t = useTranslations("cures");
  const text = usePhrase();
  if (effects.length === 0) return <p>{t("nothing")}</p>;
  return (
    <>
      {[...new Map(changes.map((change) => [JSON.stringify(change), change]))].map(
        ([key, { file, line, before, after }]) => (
          <figure key={key} className="whitespace-pre-wrap rounded bg-raised p-2 font-mono text-xs">
            <figcaption className="text-ink-soft">{`${file}:${line}`}</figcaption>
            {before ? <del className="block text-bad no-underline">{before.replace(/^/gm, "- ")}</del> : null}
            {after ? <ins className="block text-good no-underline">{after.replace(/^/gm, "+ ")}</ins> : null}
          </figure>
        ),
      )}
      <ul className="list-disc pl-5">
        {[...effects, ...harms].map((each) => (
          <li key={each.fallback} className={harms.includes(each) ? "text-warn" : undefined}>
            {text(each)}
          </li>
        ))}
      </ul>
    </>
  );
}
