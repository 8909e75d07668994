"use client";
import { useTranslations } from "use-intl";
import type { ApplicationDraft } from "@/features/application-templates/model/application-draft";
import { templateOf } from "@/features/application-templates/templates/all";

/** For a second web server: it needs files of its own, with an example where they are missing. */
export function OwnConfiguration({ draft, isMissing }: { draft: ApplicationDraft; isMissing: boolean }) {
  const t = useTranslations("application");
  const { parts, example } = templateOf(draft.template, draft.system);
  const usual = parts[0]?.parameters?.configfile ?? "";
  if (!example || draft.parameters.configfile === usual) return null;
  return (
    <>
      <p>{t("ownFile", { usual })}</p>
      {isMissing ? (
        <section aria-label={t("example")}>
          <h3 className="font-medium">{t("example")}</h3>
          <pre className="select-text whitespace-pre-wrap rounded bg-raised p-2 font-mono text-xs">
            {example({ name: draft.name.toLowerCase(), address: draft.address })}
          </pre>
        </section>
      ) : null}
    </>
  );
}
